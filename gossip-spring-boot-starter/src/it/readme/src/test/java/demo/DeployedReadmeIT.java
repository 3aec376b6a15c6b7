package demo;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.jayway.jsonpath.JsonPath;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.Lab;
import io.gossip.testing.SlowMachine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Deploys the README's project in namespaces that imitate containers, one for each host.
 * The instances that must stay quiet start first, so their time is up when the others
 * warn.
 */
class DeployedReadmeIT {

	private static final String WARNING = "cannot find other replicas";

	private static final String KEY = "--gossip.security.key=q3Jk0b5m8VnXc2PzR7tYw1LsD9fGh4AeU6iO0xNvBjM=";

	private static final String ORDERS = "--spring.profiles.active=orders";

	private static final String MARK = "mount -t tmpfs tmpfs /run; touch /run/.containerenv; ";

	private static final String AS_PID_1 = "exec \"$@\"";

	private static final String AS_CHILD = MARK + "\"$@\"; true";

	private static final String AS_GRANDCHILD = MARK + "(\"$@\"; true); true";

	/** The other example projects leave values in the common home, of which a node with another key warns. */
	@TempDir
	static Path home;

	private static Lab lab;

	private static List<Lab.Host> hosts;

	private static Instance developed;

	private static Instance exempt;

	private static Instance advised;

	private static List<Instance> replicas;

	@BeforeAll
	static void deploy(@TempDir Path folder) {
		lab = new Lab(folder);
		hosts = lab.hosts(9);
		lab.dns(Map.of("demo", List.of(hosts.get(2))));
		developed = start(0, AS_GRANDCHILD, ORDERS);
		exempt = start(1, AS_PID_1, ORDERS, "--spring.main.cloud-platform=none");
		advised = start(2, AS_PID_1, ORDERS, "--gossip.seeds=demo", KEY);
		List.of(developed, exempt, advised).forEach((each) -> each.process.awaitOutput("Started DemoApplication"));
		replicas = List.of(start(3, AS_PID_1, "--gossip.join.required=true"),
				start(4, AS_CHILD, KEY, "--spring.main.lazy-initialization=true"));
		replicas.forEach((each) -> each.process.awaitOutput(WARNING));
	}

	@AfterAll
	static void close() {
		lab.close();
	}

	/** The environment is empty, because that of the build may name a cloud platform. */
	private static Instance start(int host, String script, String... arguments) {
		ChildProcess.Command command = ChildProcess.java("-Duser.home=" + home, "-jar", "target/demo-1.jar")
			.arguments(arguments)
			.through("unshare", "--pid", "--kill-child", "--mount-proc", "sh", "-ec", script, "sh")
			.through("env", "-i", "PATH=" + System.getenv("PATH"),
					"JDK_JAVA_OPTIONS=" + System.getenv().getOrDefault("JDK_JAVA_OPTIONS", ""));
		return new Instance(hosts.get(host), hosts.get(host).start(command));
	}

	@Test
	void theMainProcessOfAContainerWarnsOnceAndStaysUp() {
		for (Instance replica : replicas) {
			assertThat(SlowMachine.unexplainedIn(replica.process.output())).hasSize(1);
			assertThat(replica.health()).contains(WARNING, "\"status\":\"UP\"", "\"alive\":1");
		}
	}

	@Test
	void withAJobAndASharedCacheTheMainProcessOfAContainerDoesNotStart() {
		ChildProcess process = start(6, AS_PID_1, ORDERS).process;
		assertThat(process.awaitExit()).isOne();
		assertThat(process.output()).contains("APPLICATION FAILED TO START", "gossip.seeds", "gossip.enabled=false");
	}

	@Test
	void aDevelopmentContainerInKubernetesAndATrainingRunStartWithThem() {
		String pod = "export KUBERNETES_SERVICE_HOST=x KUBERNETES_SERVICE_PORT=1; ";
		start(7, pod + AS_GRANDCHILD, ORDERS).process.awaitOutput("Started DemoApplication");
		String training = "export JAVA_TOOL_OPTIONS=-Dspring.context.exit=onRefresh; ";
		assertThat(start(8, training + AS_PID_1, ORDERS).process.awaitExit()).isZero();
	}

	/** The alert GossipViewsDiffer rests on this. */
	@Test
	void replicasThatHaveNotFoundEachOtherHaveDifferentViewHashes() {
		assertThat(replicas).map((replica) -> JsonPath.<String>read(replica.health(), "details.viewHash"))
			.doesNotHaveDuplicates();
	}

	@Test
	void neitherADevelopersProcessInAContainerNorAnExemptOneWarns() {
		assertThat(SlowMachine.unexplainedIn(developed.process.output() + exempt.process.output())).isEmpty();
	}

	@Test
	void withSeedsAndAKeyASoleReplicaIsQuietAndASecondOneFindsIt() {
		assertThat(advised.health()).contains("\"alive\":1");
		assertThat(SlowMachine.unexplained(JsonPath.read(advised.health(), "$..warnings[*]"))).isEmpty();
		start(5, AS_PID_1, "--gossip.seeds=demo", KEY).process.awaitOutput("2 members");
		assertThat(SlowMachine.unexplainedIn(advised.process.output())).isEmpty();
	}

	private record Instance(Lab.Host host, ChildProcess process) {

		String health() {
			return this.host.run("curl -s --noproxy localhost localhost:8080/actuator/health/gossip");
		}

	}

}
