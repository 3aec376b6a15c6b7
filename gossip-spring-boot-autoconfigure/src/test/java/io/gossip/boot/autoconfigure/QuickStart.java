package io.gossip.boot.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * Keeps Spring from reading the same class files for each application of the tests. The
 * applications share the metadata of their configuration classes, and Jackson does not
 * search the packages of the tests for mixins, of which there are none.
 */
final class QuickStart implements ApplicationContextInitializer<GenericApplicationContext> {

	/**
	 * Spring Boot defines this bean unless it exists. If a later version uses another
	 * name, the tests only become slower.
	 */
	private static final String METADATA_BEAN = "org.springframework.boot.autoconfigure"
			+ ".internalCachingMetadataReaderFactory";

	private static final String PACKAGES_BEAN = AutoConfigurationPackages.class.getName();

	private static final MetadataReaderFactory METADATA = new LastingMetadata();

	@Override
	public void initialize(GenericApplicationContext context) {
		context.registerBean(METADATA_BEAN, MetadataReaderFactory.class, () -> METADATA);
		context.addBeanFactoryPostProcessor((beans) -> {
			if (beans.containsBeanDefinition(PACKAGES_BEAN)) {
				context.removeBeanDefinition(PACKAGES_BEAN);
			}
		});
	}

	private static final class LastingMetadata extends CachingMetadataReaderFactory {

		private static final int MAX_CLASSES = 4096;

		LastingMetadata() {
			super(QuickStart.class.getClassLoader());
			setCacheLimit(MAX_CLASSES);
		}

		/** Does nothing, because Spring calls it during each start. */
		@Override
		public void clearCache() {
		}

	}

}
