package io.gossip.boot;

import java.util.Map;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.OwnerChanged;
import io.gossip.spi.Formats;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks the JSON of members and views, which a controller may return. */
class MembersAsJsonTests {

	private final Member member = Member.of("node-3", "10.0.0.7:7946", Map.of("role", "reader"));

	@Test
	void aMemberHasAHostAPortAndAnIdThatJavaScriptDoesNotRound() {
		JsonNode json = JsonMapper.shared().valueToTree(this.member);
		assertThat(json.propertyNames()).containsExactlyInAnyOrder("id", "startId", "name", "address", "zone",
				"metadata", "contentVersion");
		assertThat(json.get("name").asString()).isEqualTo("node-3");
		assertThat(json.get("address").get("host").asString()).isEqualTo("10.0.0.7");
		assertThat(json.get("address").get("port").asInt()).isEqualTo(7946);
		assertThat(json.get("address").size()).isEqualTo(2);
		assertThat(json.get("id").asString()).isEqualTo(this.member.id().toString());
		assertThat(json.get("metadata").get("role").asString()).isEqualTo("reader");
	}

	@Test
	void aViewHasItsMembersAndItsHash() {
		ClusterView view = ClusterView.of(new MemberStatus(this.member, MemberState.ALIVE, 1));
		JsonNode json = JsonMapper.shared().valueToTree(view);
		assertThat(json.get("viewHash").asString()).isEqualTo(Formats.viewHash(view.hash()));
		assertThat(json.get("members").get(0).get("name").asString()).isEqualTo("node-3");
		assertThat(json.size()).isEqualTo(2);
	}

	@Test
	void anEventHasAllItsProperties() {
		JsonNode json = JsonMapper.shared().valueToTree(new OwnerChanged("report", null, this.member, true));
		assertThat(json.propertyNames()).containsExactlyInAnyOrder("key", "previous", "owner", "isLocal");
		assertThat(json.get("owner").get("name").asString()).isEqualTo("node-3");
	}

	@Test
	void aStatusHasItsMemberAndItsState() {
		JsonNode json = JsonMapper.shared().valueToTree(new MemberStatus(this.member, MemberState.ALIVE, 1));
		assertThat(json.get("member").get("name").asString()).isEqualTo("node-3");
		assertThat(json.get("state").asString()).isEqualTo("ALIVE");
	}

}
