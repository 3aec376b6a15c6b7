package io.gossip.internal.protocol.engine;

import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.Piggyback;
import io.gossip.internal.protocol.wire.WireReader;

/**
 * A new kind of message: one number, which each node passes on when it first hears of it.
 */
public final class Greeting implements Piggyback {

	private static final int CODE = 99;

	private int number;

	private int sends = Integer.MAX_VALUE;

	/** Creates an engine with this piggyback. This is the one line of wiring. */
	public GossipEngine engine(EngineSetup setup) {
		EngineParts parts = new EngineParts(setup);
		parts.outbox.add(this);
		return new GossipEngine(setup, parts);
	}

	/** Sends a number to all nodes. */
	public void send(int handshake) {
		this.number = handshake;
		this.sends = 0;
	}

	/** Returns the number that this node knows, zero if it knows none. */
	public int number() {
		return this.number;
	}

	@Override
	public int code() {
		return CODE;
	}

	@Override
	public int size() {
		return (this.sends == Integer.MAX_VALUE) ? 0 : 1;
	}

	@Override
	public int fresh() {
		return (this.sends == 0) ? 1 : 0;
	}

	@Override
	public boolean isGranted(long nowNanos) {
		return true;
	}

	@Override
	public int fill(PacketEncoder packet, long nowNanos, long receiver, int sendsLimit) {
		return fillFresh(packet, nowNanos, 1, sendsLimit);
	}

	@Override
	public int fillFresh(PacketEncoder packet, long nowNanos, int receivers, int sendsLimit) {
		packet.beginOther(CODE).writeInt(this.number);
		if (!packet.endOther()) {
			return 0;
		}
		this.sends = (this.sends + receivers >= sendsLimit) ? Integer.MAX_VALUE : this.sends + receivers;
		return 1;
	}

	@Override
	public void pay(long nowNanos, int bytes) {
	}

	@Override
	public void clear() {
		this.sends = Integer.MAX_VALUE;
	}

	@Override
	public void check(WireReader body) {
		body.readInt();
	}

	@Override
	public void take(long nowNanos, PacketHeader header, boolean isFrame, WireReader body) {
		int heard = body.readInt();
		if (heard != this.number) {
			send(heard);
		}
	}

}
