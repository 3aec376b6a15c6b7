package orders;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.boot.GossipDataSource;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;

/** The code block about a connection pool for the tables of the library. */
@Configuration(proxyBeanMethods = false)
@Profile("separate-pool")
class SeparatePool {

	// docs: @GossipDataSource

}
