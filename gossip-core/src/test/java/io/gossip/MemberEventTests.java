package io.gossip;

import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MemberEventTests {

	private static Member with(Map<String, String> metadata) {
		return Member.of("orders-1", "10.0.0.1:7946", metadata);
	}

	private static String describe(Member before, Member after) {
		return new MemberEvent.Updated(after, 1, before).toString();
	}

	@Test
	void aFailureWithoutDetailsIsThatOfASilentMember() {
		Member member = with(Map.of());
		assertThat(new MemberEvent.Failed(member))
			.isEqualTo(new MemberEvent.Failed(member, 0, false, null, 0, Duration.ZERO));
	}

	@Test
	void anUpdateNamesTheLabelsThatHaveChangedButNotTheirValues() {
		Member before = with(Map.of("kept", "secret", "removed", "secret", "replaced", "secret"));
		Member after = with(Map.of("kept", "secret", "replaced", "new secret", "added", "secret"));
		assertThat(describe(before, after))
			.isEqualTo("Updated[member=orders-1 (10.0.0.1:7946), incarnation=1, changed=[removed, replaced, added]]");
	}

	@Test
	void anUpdateTellsTheStatesOfReadinessApart() {
		Member ready = with(Map.of());
		Member notReady = with(Map.of(ServiceMetadata.NOT_READY, "false"));
		Member draining = with(Map.of(ServiceMetadata.NOT_READY, "draining"));
		assertThat(describe(ready, notReady)).endsWith("[gossip.ready=false]]");
		assertThat(describe(notReady, draining)).endsWith("[gossip.ready=draining]]");
		assertThat(describe(notReady, ready)).endsWith("[gossip.ready=true]]");
	}

	@Test
	void anUpdateNamesARestartAndANewAddressAndZone() {
		Member before = with(Map.of());
		Member after = new FixedMember(before.id(), before.name(), Address.parse("10.0.0.2:7946"), new Zone("b"),
				before.metadata(), 2, 2);
		assertThat(describe(before, after)).endsWith("[startId, address (was 10.0.0.1:7946), zone]]");
	}

}
