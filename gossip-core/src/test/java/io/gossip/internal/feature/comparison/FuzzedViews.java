package io.gossip.internal.feature.comparison;

import java.io.IOException;
import java.nio.ByteBuffer;

import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.internal.protocol.membership.TestMembers;
import io.gossip.internal.text.Names;

import static org.assertj.core.api.Assertions.assertThat;

/** Gives the fuzzer access to the decoder of the answers about a view. */
public final class FuzzedViews {

	private static final ClusterView VIEW = ClusterView
		.of(new MemberStatus(TestMembers.member(1), MemberState.ALIVE, 1));

	private FuzzedViews() {
	}

	public static void compareViews(byte[] answer) {
		try {
			assertThat(ViewLeaves.compare(VIEW, "peer", ByteBuffer.wrap(answer)).differences())
				.allMatch(Names::isValid);
		}
		catch (IOException ex) {
			// The answer is refused.
		}
	}

}
