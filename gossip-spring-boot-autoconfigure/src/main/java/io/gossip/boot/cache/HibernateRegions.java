package io.gossip.boot.cache;

import java.util.HashSet;
import java.util.Set;

import jakarta.persistence.EntityManagerFactory;
import org.hibernate.cache.spi.CacheImplementor;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds the regions of Hibernate's second-level cache, which bypass Spring's caches. */
final class HibernateRegions {

	private HibernateRegions() {
	}

	static Set<String> in(ListableBeanFactory beans) {
		return ClassUtils.isPresent("org.hibernate.SessionFactory", HibernateRegions.class.getClassLoader())
				? Hibernate.regions(beans) : Set.of();
	}

	/** This class is loaded only if Hibernate is present. */
	private static final class Hibernate {

		static Set<String> regions(ListableBeanFactory beans) {
			Set<String> regions = new HashSet<>();
			for (EntityManagerFactory factory : beans.getBeansOfType(EntityManagerFactory.class).values()) {
				if (factory.getCache() instanceof CacheImplementor cache && cache.getCacheRegionNames() != null) {
					regions.addAll(cache.getCacheRegionNames());
				}
			}
			return regions;
		}

	}

}
