package io.gossip.benchmark;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramOpener;
import io.gossip.internal.crypto.DatagramSealer;
import io.gossip.internal.crypto.Opening;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures what a key costs for each datagram. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class SealBenchmark {

	/** The length of a packet: a ping, a ping with updates, and a full datagram. */
	@Param({ "45", "140", "1365" })
	public int bytes;

	private DatagramSealer sealer;

	private DatagramOpener opener;

	private byte[] packet;

	private byte[] sealed;

	private byte[] opened;

	/** Creates the key and the buffers. */
	@Setup
	public void start() {
		byte[] secret = new byte[ClusterKey.SECRET_BYTES];
		new SplittableRandom(1).nextBytes(secret);
		List<ClusterKey> keys = List.of(ClusterKey.of(secret, "benchmark"));
		this.sealer = new DatagramSealer(keys, new SplittableRandom(2));
		this.opener = new DatagramOpener(keys, 100);
		this.packet = new byte[this.bytes];
		this.sealed = new byte[this.bytes + DatagramSealer.OVERHEAD_BYTES];
		this.opened = new byte[this.sealed.length];
	}

	/** Seals a datagram. */
	@Benchmark
	public int seal() {
		this.sealer.next();
		return this.sealer.seal(0, this.packet, 0, this.bytes, this.sealed);
	}

	/** Seals a datagram and opens it. */
	@Benchmark
	public Opening sealAndOpen() {
		return this.opener.open(this.sealed, 0, seal(), this.opened);
	}

}
