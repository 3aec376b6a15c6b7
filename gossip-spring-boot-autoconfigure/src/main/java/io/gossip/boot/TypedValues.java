package io.gossip.boot;

import org.springframework.boot.context.properties.bind.BindException;
import java.util.function.Supplier;

import io.gossip.ClusterValues;

/**
 * Binds {@link ClusterValues} to immutable types, for feature flags and limits that
 * change at run time.
 *
 * <pre>
 * record CheckoutSettings(boolean express, int limit) { }
 *
 * Supplier&lt;CheckoutSettings&gt; settings = values.bind("checkout", CheckoutSettings.class);
 * int limit = settings.get().limit();  // the value 'checkout.limit', or else that property
 * </pre>
 */
public interface TypedValues {

	/**
	 * Binds the cluster values below a prefix to a record, by the rules of
	 * {@code @ConfigurationProperties}. The application's own properties supply whatever
	 * the cluster has no value for. Placeholders and expressions in cluster values are
	 * never evaluated, and they cannot set a class, resource, file or URL.
	 *
	 * <p>
	 * Settings are valid if they can be converted, the record's constructor accepts them,
	 * and they meet its Bean Validation constraints. A key with an invalid value keeps
	 * its last valid one, or else its default, and is reported in the log and in health.
	 * Other keys still change.
	 * @param prefix the prefix in kebab case, such as {@code checkout}
	 * @param type a record
	 * @return the latest valid settings. Any thread may ask for them, which never throws,
	 * and is cheap unless a cluster value has changed since the last time.
	 * @throws IllegalArgumentException if the prefix is invalid, or the type is no record
	 * @throws BindException if the application's own properties are not valid by
	 * themselves
	 */
	<T extends Record> Supplier<T> bind(String prefix, Class<T> type);

}
