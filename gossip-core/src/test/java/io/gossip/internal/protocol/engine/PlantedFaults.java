package io.gossip.internal.protocol.engine;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

import io.gossip.MemberState;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.claim.Retention;
import io.gossip.internal.protocol.claim.SelfRecord;
import io.gossip.internal.protocol.claim.StateClaims;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.send.MemberMessages;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.suspicion.FlapDamping;
import io.gossip.internal.protocol.suspicion.MemberDeadlines;
import io.gossip.internal.protocol.suspicion.SuspicionTracker;
import io.gossip.internal.protocol.wire.PacketEncoder;
import org.jspecify.annotations.Nullable;

/** Engines with one fault each, for the tests that must find it. */
public final class PlantedFaults {

	private PlantedFaults() {
	}

	/** Returns an engine that believes any claim that a failed member lives. */
	public static GossipEngine staleAliveOverFailed(EngineSetup setup) {
		return new GossipEngine(setup, new EngineParts(setup) {

			@Override
			StateClaims stateClaims(MembershipState membership, FlapDamping damping, MemberDeadlines deadlines,
					SuspicionTracker tracker, Retention retention) {
				return new StateClaims(this.node, membership, damping, deadlines, tracker, retention, this.states,
						this.updates, this.detector) {

					@Override
					protected int merge(long nowNanos, int slot, MemberState claimed, int incarnation, long accuser,
							long bornNanos, boolean isNews) {
						if (claimed == MemberState.ALIVE && membership.table().state(slot) == MemberState.FAILED) {
							apply(nowNanos, slot, claimed, incarnation, accuser);
							return 1;
						}
						return super.merge(nowNanos, slot, claimed, incarnation, accuser, bornNanos, isNews);
					}

				};
			}

		});
	}

	/** Returns an engine that fills packets up to the end of its buffer. */
	public static GossipEngine packetWithoutBound(EngineSetup setup) {
		return new GossipEngine(setup, new EngineParts(setup) {

			@Override
			Outbox outbox(PacketEncoder encoder, MemberMessages members) {
				return new Outbox(this.node, this.table, this.updates, this.budgets, encoder, members, this.tunnels,
						this.versions) {

					@Override
					protected int datagramBytes() {
						return encoder.buffer().length;
					}

				};
			}

		});
	}

	/** Returns an engine that does not refute every second accusation of itself. */
	public static GossipEngine everySecondRefutationDropped(EngineSetup setup) {
		return new GossipEngine(setup, new EngineParts(setup) {

			@Override
			SelfRecord self(MembershipState membership, EngineSetup parts) {
				return new SelfRecord(this.node, membership, this.updates, this.health, this.overload, parts.name(),
						parts.address(), parts.versions()) {

					private int refutations;

					@Override
					protected void refute(long nowNanos, MemberState claimed, int incarnation) {
						boolean isRefutation = claimed != MemberState.ALIVE && incarnation >= incarnation();
						if (!isRefutation || ++this.refutations % 2 != 0) {
							super.refute(nowNanos, claimed, incarnation);
						}
					}

				};
			}

		});
	}

	/** Returns an engine that tells a spy of each effect, with its first argument. */
	public static GossipEngine spiedOn(EngineSetup setup, BiConsumer<String, @Nullable Object> spy) {
		return intercepted(setup, (proxy, method, arguments) -> {
			spy.accept(method.getName(), (arguments != null) ? arguments[0] : null);
			return method.invoke(setup.effects(), arguments);
		});
	}

	/** Returns an engine whose effects go to a handler, which may pass them on. */
	static GossipEngine intercepted(EngineSetup setup, InvocationHandler handler) {
		Effects effects = (Effects) Proxy.newProxyInstance(Effects.class.getClassLoader(),
				new Class<?>[] { Effects.class }, handler);
		return new GossipEngine(new EngineSetup(setup.config(), setup.id(), setup.startId(), setup.name(),
				setup.address(), setup.random(), setup.interner(), effects, setup.counters(), setup.scratch()));
	}

	/**
	 * Returns an engine that does not validate its metadata, like one of another version.
	 * @param setter receives the means to replace the metadata at a given time
	 */
	public static GossipEngine metadataUnchecked(EngineSetup setup,
			Consumer<ObjLongConsumer<SortedMap<String, String>>> setter) {
		EngineParts parts = new EngineParts(setup);
		setter.accept((metadata, nowNanos) -> parts.self.updateMetadata(nowNanos, metadata));
		return new GossipEngine(setup, parts);
	}

}
