package io.gossip.internal.runtime;

import java.util.Map;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.probe.Heartbeats;

/** The pings that integrations have requested, until they are answered. */
final class RequestedPings implements NodeListener {

	private final EngineDriver driver;

	/** What to do on the answer to each ping, by its sequence number. */
	private final Map<Integer, Runnable> waiting = new TreeMap<>();

	RequestedPings(EngineDriver driver) {
		this.driver = driver;
	}

	/** Pings a member. Any thread may call this method. */
	void send(Member member, Runnable onAnswer) {
		this.driver.inputLater((engine, nowNanos) -> {
			if (engine.phase() == NodePhase.JOINED) {
				int sequence = engine.ping(nowNanos, member);
				this.waiting.put(sequence, onAnswer);
				this.waiting.remove(sequence - Heartbeats.SINGLE_PINGS);
			}
		});
	}

	@Override
	public void onFinding(Finding finding) {
		if (finding instanceof Finding.PingAnswered answer && this.waiting.containsKey(answer.sequence())) {
			this.waiting.remove(answer.sequence()).run();
		}
	}

}
