package io.gossip.sample;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;

/**
 * An ordinary application that is a node of a cluster. It needs no code for that: the
 * starter on the class path and {@code application.yml} are enough.
 */
@SpringBootApplication
@EnableCaching
public class SampleApplication {

	/**
	 * Starts the node.
	 * @param args settings such as {@code --spring.profiles.active=node1}
	 */
	public static void main(String[] args) {
		SpringApplication.run(SampleApplication.class, args);
	}

}
