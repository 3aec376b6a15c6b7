package io.gossip.benchmark;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramDecryptor;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.crypto.DecryptResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.runner.RunnerException;

/** Measures what a key costs for each datagram. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Tag("benchmark")
public class EncryptionBenchmark {

	/** The length of a packet: a ping, a ping with updates, and a full datagram. */
	@Param({ "45", "140", "1365" })
	public int bytes;

	private DatagramEncryptor encryptor;

	private DatagramDecryptor decryptor;

	private byte[] packet;

	private byte[] encrypted;

	private byte[] decrypted;

	@Test
	void measure() throws RunnerException {
		Jmh.run(EncryptionBenchmark.class);
	}

	/** Creates the key and the buffers. */
	@Setup
	public void start() {
		byte[] secret = new byte[ClusterKey.SECRET_BYTES];
		new SplittableRandom(1).nextBytes(secret);
		List<ClusterKey> keys = List.of(ClusterKey.of(secret, "benchmark"));
		this.encryptor = new DatagramEncryptor(keys, new SplittableRandom(2));
		this.decryptor = new DatagramDecryptor(keys, 100);
		this.packet = new byte[this.bytes];
		this.encrypted = new byte[this.bytes + DatagramEncryptor.OVERHEAD_BYTES];
		this.decrypted = new byte[this.encrypted.length];
	}

	/** Encrypts a datagram. */
	@Benchmark
	public int encrypt() {
		this.encryptor.next();
		return this.encryptor.encrypt(0, this.packet, 0, this.bytes, this.encrypted);
	}

	/** Encrypts a datagram and decrypts it. */
	@Benchmark
	public DecryptResult encryptAndDecrypt() {
		return this.decryptor.decrypt(this.encrypted, 0, encrypt(), this.decrypted);
	}

}
