package io.gossip.internal.transport;

import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.support.SocketAddresses;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * The objects that all nodes of one event loop share: scratch buffers, converted
 * addresses, and the interner, which keeps equal member objects only once. Sharing is
 * safe, because all these nodes run on the one thread of the event loop.
 */
public final class LoopLocal {

	private static final int MAX_MEMBERS = 1 << 14;

	private static final FastThreadLocal<LoopLocal> CURRENT = new FastThreadLocal<>() {

		@Override
		protected LoopLocal initialValue() {
			return new LoopLocal();
		}

	};

	private final SocketAddresses addresses = new SocketAddresses();

	private final MemberInterner interner = new MemberInterner(MAX_MEMBERS);

	private PacketScratch packetScratch = new PacketScratch(0);

	private byte[] receiveScratch = {};

	private byte[] decryptScratch = {};

	private byte[] encryptScratch = {};

	private final ReadBuffer readBuffer = new ReadBuffer();

	private LoopLocal() {
	}

	/** Returns the shared objects of the current thread, which must run an event loop. */
	public static LoopLocal current() {
		return CURRENT.get();
	}

	SocketAddresses addresses() {
		return this.addresses;
	}

	public MemberInterner interner() {
		return this.interner;
	}

	/** Returns the objects with which engines write and read packets. */
	public PacketScratch packetScratch(int bytes) {
		if (this.packetScratch.bytes() < bytes) {
			this.packetScratch = new PacketScratch(bytes);
		}
		return this.packetScratch;
	}

	ReadBuffer readBuffer() {
		return this.readBuffer;
	}

	/**
	 * Returns the buffer for received packets. The next packet overwrites its content.
	 */
	byte[] receiveScratch(int bytes) {
		if (this.receiveScratch.length < bytes) {
			this.receiveScratch = new byte[bytes];
		}
		return this.receiveScratch;
	}

	/** Returns the buffer for the decrypted content of received packets. */
	public byte[] decryptScratch(int bytes) {
		if (this.decryptScratch.length < bytes) {
			this.decryptScratch = new byte[bytes];
		}
		return this.decryptScratch;
	}

	/** Returns the buffer for the encrypted form of packets to send. */
	public byte[] encryptScratch(int bytes) {
		if (this.encryptScratch.length < bytes) {
			this.encryptScratch = new byte[bytes];
		}
		return this.encryptScratch;
	}

}
