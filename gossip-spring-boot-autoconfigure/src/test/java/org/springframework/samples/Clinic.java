package org.springframework.samples;

import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheValue;

import io.gossip.boot.ClusterScheduled;

/** A bean of an application that, like PetClinic, lives below Spring's own package. */
public class Clinic {

	@ClusterScheduled(fixedRateString = "1h")
	void remind() {
	}

	@CachePut(cacheName = "prices")
	public void setPrice(String item, @CacheValue int price) {
	}

}
