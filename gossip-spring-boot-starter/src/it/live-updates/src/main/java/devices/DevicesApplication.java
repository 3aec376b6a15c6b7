package devices;

import io.gossip.GossipCluster;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

@SpringBootApplication
class DevicesApplication {

	public static void main(String[] arguments) {
		ApplicationContext context = SpringApplication.run(DevicesApplication.class, arguments);
		System.out.println("Serving " + context.getEnvironment().getProperty("local.server.port") + " as "
				+ context.getBean(GossipCluster.class).localMember().address() + ";");
	}

}
