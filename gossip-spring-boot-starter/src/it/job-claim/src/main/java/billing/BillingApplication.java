package billing;

import java.io.IOException;

import io.gossip.GossipCluster;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

@SpringBootApplication
public class BillingApplication {

	/** Runs a replica, which releases its work when it gets any input. */
	public static void main(String[] args) throws IOException {
		ApplicationContext context = SpringApplication.run(BillingApplication.class, args);
		System.out.println("Seed: " + context.getBean(GossipCluster.class).localMember().address() + ";");
		System.in.read();
		context.getBean(Work.class).release();
	}

}
