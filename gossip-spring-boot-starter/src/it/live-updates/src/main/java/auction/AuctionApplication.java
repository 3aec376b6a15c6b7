package auction;

import io.gossip.GossipCluster;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
class AuctionApplication {

	private final Bids bids;

	AuctionApplication(Bids bids) {
		this.bids = bids;
	}

	public static void main(String[] arguments) {
		ApplicationContext context = SpringApplication.run(AuctionApplication.class, arguments);
		System.out.println("Serving " + context.getEnvironment().getProperty("local.server.port") + " as "
				+ context.getBean(GossipCluster.class).localMember().address() + ";");
	}

	@PostMapping("/bids")
	void place(@RequestBody String bidder) {
		this.bids.place(bidder, 100);
	}

}
