package io.gossip.revocation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.internal.support.ChecksummedFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Tests the text that the store and the state directory keep. */
class RevocationListTests {

	private static final Revocation ONE = new Revocation("node 1", Instant.parse("2026-01-31T12:00:00Z"), "Ann",
			"key\tleaked\nyesterday");

	private static final RevocationList SOME = RevocationList.NONE.with(ONE)
		.with(new Revocation("node-2", null, "", ""));

	@TempDir
	private Path folder;

	@ParameterizedTest
	@ValueSource(strings = { "2026-01-31 12:00:00+00", "2026-01-31 17:30:00+05:30", "2026-01-31 04:00:00.000-08" })
	void aTimeIsReadAsPostgresPrintsIt(String time) {
		assertThat(RevocationList.parse(1, "orders-3\t" + time).text()).isEqualTo("orders-3\t2026-01-31T12:00:00Z\n");
	}

	@Test
	void theTextHasALineForEachNodeAndCanBeParsed() {
		assertThat(SOME.text()).isEqualTo("node 1\t2026-01-31T12:00:00Z\tAnn\tkey leaked yesterday\nnode-2\n");
		assertThat(RevocationList.parse(SOME.version(), SOME.text())).isEqualTo(SOME);
		assertThat(RevocationList.parse(0, "")).isEqualTo(RevocationList.NONE);
	}

	@Test
	void aPersonCanWriteOnlyTheNameOfANode() {
		assertThat(RevocationList.parse(3, "\r\n node-3 \r\n").revocations()).containsOnlyKeys("node-3")
			.containsValue(new Revocation("node-3", null, "", ""));
	}

	@ParameterizedTest
	@ValueSource(strings = { "\uFEFFnode-1\r\nnode-2", "\uFEFF\nnode-1\nnode-2", "node-1\n\uFEFFnode-2" })
	void aByteOrderMarkHidesNoName(String text) {
		assertThat(RevocationList.parse(1, text).revocations()).containsOnlyKeys("node-1", "node-2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "node-1\tyesterday", "\t2026-01-31T12:00:00Z\tAnn\tno name" })
	void aLineThatIsNotValidIsNamed(String line) {
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> RevocationList.parse(1, "a\n" + line))
			.withMessageContaining("'" + line + "'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", " a", "a\tb", "a\nb" })
	void aNameThatWouldNotSurviveTheTextIsRefused(String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> new Revocation(name, null, "", ""))
			.withMessageContaining("name of a node");
	}

	@Test
	void theTextHasALimit() {
		Revocation long1 = new Revocation("long", null, "", "é".repeat(RevocationList.MAX_BYTES / 2));
		assertThatExceptionOfType(GossipException.LimitReached.class).isThrownBy(() -> SOME.with(long1))
			.withMessageContaining("65535");
		assertThatExceptionOfType(GossipException.class)
			.isThrownBy(() -> RevocationList.parse(1, "a".repeat(RevocationList.MAX_BYTES + 1)));
	}

	@Test
	void aDecisionThatChangesNothingKeepsTheVersion() {
		assertThat(SOME.with(ONE)).isSameAs(SOME);
		assertThat(SOME.without("node-3")).isSameAs(SOME);
		assertThat(SOME.without("node-2").version()).isEqualTo(SOME.version() + 1);
	}

	@Test
	void theFileKeepsTheDecisions() throws IOException {
		RevocationFile file = new RevocationFile(this.folder.resolve("new"), NodeId.ofName("test", "a"));
		assertThat(file.read()).isEqualTo(RevocationList.NONE);
		file.write(SOME);
		assertThat(file.read()).isEqualTo(SOME);
	}

	@Test
	void aLongListThatAPersonHasWrittenCanBeSavedAndChanged() throws IOException {
		String text = IntStream.range(10_000, 20_922)
			.mapToObj(Integer::toString)
			.collect(Collectors.joining("\n", "node", ""));
		assertThat(text).hasSize(RevocationList.MAX_BYTES);
		RevocationList written = RevocationList.parse(3, text);
		RevocationFile file = new RevocationFile(this.folder, NodeId.ofName("test", "a"));
		file.write(written);
		assertThat(file.read()).isEqualTo(written);
		RevocationList next = written.without("10001");
		assertThat(RevocationList.parse(next.version(), next.text())).isEqualTo(next);
	}

	@Test
	void aDamagedFileIsReported() throws IOException {
		RevocationFile file = new RevocationFile(this.folder, NodeId.ofName("test", "a"));
		file.write(SOME);
		String text = Files.readString(file.path());
		for (String damaged : new String[] { "", text.replace("node-2", "node-3"), text.substring(9), text + "x" }) {
			Files.writeString(file.path(), damaged);
			assertThatExceptionOfType(IOException.class).isThrownBy(file::read)
				.withMessageContaining("checksum is wrong");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "7", "seven\n", "7\nnode\tyesterday\n" })
	void aFileWithACorrectChecksumButInvalidContentIsSetAside(String content) throws IOException {
		RevocationFile file = new RevocationFile(this.folder, NodeId.ofName("test", "a"));
		new ChecksummedFile(file.path(), 100).write("gossip revocations 1\nversion=" + content);
		assertThatIOException().isThrownBy(file::read).withMessageContaining(".revocations.damaged");
		assertThat(file.read()).isEqualTo(RevocationList.NONE);
	}

}
