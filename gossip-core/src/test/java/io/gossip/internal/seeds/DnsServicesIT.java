package io.gossip.internal.seeds;

import java.net.InetAddress;
import java.util.List;

import io.gossip.Address;
import io.gossip.internal.seeds.DnsResponder.Srv;
import io.gossip.internal.seeds.SeedResolver.NotFound;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class DnsServicesIT {

	private static final String NAME = "_gossip._udp.example.org";

	private final DnsResponder server;

	private final DnsServices services;

	DnsServicesIT() throws Exception {
		this.server = new DnsResponder();
		this.services = new DnsServices(this.server.url());
	}

	@AfterEach
	void close() {
		this.server.close();
	}

	private void tell(Srv... records) {
		this.server.records.put(NAME + ".", List.of(records));
	}

	@Test
	void recordsAreOrderedByPriorityAndWeightWithoutDuplicates() throws Exception {
		tell(new Srv(20, 0, 7948, "c.example.org"), new Srv(10, 1, 7947, "b.example.org"),
				new Srv(10, 60, 7946, "a.example.org"), new Srv(30, 0, 7946, "a.example.org"));
		assertThat(this.services.services(NAME)).containsExactly(new SeedAddress("a.example.org.", 7946),
				new SeedAddress("b.example.org.", 7947), new SeedAddress("c.example.org.", 7948));
	}

	@Test
	void everyLookupAsksTheServerAgain() throws Exception {
		tell(new Srv(0, 0, 7946, "a.example.org"));
		assertThat(this.services.services(NAME)).extracting(SeedAddress::host).containsExactly("a.example.org.");
		tell(new Srv(0, 0, 7947, "b.example.org"));
		assertThat(this.services.services(NAME)).extracting(SeedAddress::host).containsExactly("b.example.org.");
	}

	@Test
	void anUnknownNameIsReported() {
		assertThatExceptionOfType(NotFound.class).isThrownBy(() -> this.services.services(NAME))
			.withMessage("the name does not exist");
	}

	@Test
	void aNameWithoutUsableRecordsIsReported() {
		tell();
		assertThatExceptionOfType(NotFound.class).isThrownBy(() -> this.services.services(NAME))
			.withMessageContaining("no SRV records");
		tell(new Srv(0, 0, 7946, "."));
		assertThatExceptionOfType(NotFound.class).isThrownBy(() -> this.services.services(NAME))
			.withMessageContaining("no SRV records");
	}

	@Test
	void anInvalidRecordDoesNotAffectTheOthers() throws Exception {
		tell(new Srv(0, 0, 0, "a.example.org"), new Srv(0, 0, 1, "bad host"), new Srv(0, 0, 7946, "b.example.org"));
		assertThat(this.services.services(NAME)).containsExactly(new SeedAddress("b.example.org.", 7946));
	}

	@Tag("slow")
	@Test
	void aLookupFailsIfTheServerDoesNotAnswer() {
		this.server.isSilent = true;
		assertThatExceptionOfType(NotFound.class).isThrownBy(() -> this.services.services(NAME));
		assertThat(this.server.questions.get()).isBetween(1, 2);
	}

	@Test
	void aSeedIsFoundByItsServiceName() throws Exception {
		tell(new Srv(0, 0, 81, "127.0.0.1"));
		SeedResolver resolver = Resolvers.blocking(() -> List.of("srv:" + NAME), InetAddress::getAllByName,
				this.services, () -> TestNodes.NO_OWN_ADDRESSES);
		assertThat(resolver.resolve().addresses()).extracting(Address::toString).containsExactly("127.0.0.1:81");

	}

}
