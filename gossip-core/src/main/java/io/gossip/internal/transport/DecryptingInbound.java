package io.gossip.internal.transport;

import io.gossip.Address;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.crypto.DatagramDecryptor;
import io.gossip.internal.crypto.DecryptResult;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.runtime.Inbound;
import io.gossip.internal.security.DatagramCipher;
import io.gossip.internal.security.RejectedPeers;

/**
 * Decrypts received datagrams and passes on the packets. It drops and reports those that
 * fail a check. Frames arrive already decrypted and pass unchanged.
 */
final class DecryptingInbound implements Inbound {

	private final Inbound next;

	private final LoopLocal local;

	private final DatagramCipher cipher;

	private final RejectedPeers log;

	private volatile int sessions;

	DecryptingInbound(Inbound next, LoopLocal local, DatagramCipher cipher, RejectedPeers log) {
		this.next = next;
		this.local = local;
		this.cipher = cipher;
		this.log = log;
	}

	@Override
	public void onDatagram(Address from, byte[] buffer, int offset, int length) {
		byte[] target = this.local.decryptScratch(length);
		DecryptResult result = this.cipher.decrypt(System.nanoTime(), from, buffer, offset, length, target);
		if (result == DecryptResult.DECRYPTED) {
			DatagramDecryptor decryptor = this.cipher.decryptor();
			this.log.understood(from);
			if (this.sessions != decryptor.sessions()) {
				this.sessions = decryptor.sessions();
			}
			this.next.onDatagram(from, target, 0, decryptor.length());
		}
		else if (result == DecryptResult.PLAINTEXT) {
			this.log.understood(from);
			this.next.onDatagram(from, buffer, offset, length);
		}
		else if (result != DecryptResult.SECOND_COPY) {
			this.next.onDropped(DropReason.valueOf(result.name()));
			report(result, from, buffer, offset);
		}
	}

	private void report(DecryptResult result, Address from, byte[] buffer, int offset) {
		if (result == DecryptResult.UNKNOWN_KEY && this.log.isStranger(from)) {
			this.log.undecryptable(from, DatagramDecryptor.keyId(buffer, offset));
		}
		else if (result == DecryptResult.NOT_ENCRYPTED && this.log.isStranger(from)) {
			this.log.notEncrypted(from, false);
		}
		else if (result == DecryptResult.FORGED) {
			this.log.forged(from);
		}
	}

	/** Returns how many sessions the replay protection remembers, on any thread. */
	int sessions() {
		return this.sessions;
	}

	@Override
	public void onFrame(Address from, byte[] buffer, int offset, int length) {
		this.next.onFrame(from, buffer, offset, length);
	}

	@Override
	public void onUnreachable(Address to, UnreachableReason why) {
		this.next.onUnreachable(to, why);
	}

	@Override
	public void onWritable(boolean writable) {
		this.next.onWritable(writable);
	}

	@Override
	public void onDropped(DropReason reason) {
		this.next.onDropped(reason);
	}

}
