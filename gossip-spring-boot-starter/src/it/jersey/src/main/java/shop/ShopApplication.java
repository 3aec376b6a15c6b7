package shop;

import java.io.IOException;

import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.glassfish.jersey.server.ResourceConfig;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A Jersey application whose revocation store is down. */
@SpringBootApplication
public class ShopApplication {

	@Bean
	ResourceConfig api() {
		return new Api().register(Users.class);
	}

	@Bean
	RevocationStore unreachableStore() {
		return new RevocationStore() {

			@Override
			public RevocationList read() throws IOException {
				throw new IOException("The store is down");
			}

			@Override
			public boolean replace(RevocationList expected, RevocationList next) {
				return false;
			}

		};
	}

	@ApplicationPath("api")
	static class Api extends ResourceConfig {

	}

	@Path("admin/users")
	public static class Users {

		@GET
		public String list() {
			return "Ann";
		}

	}

}
