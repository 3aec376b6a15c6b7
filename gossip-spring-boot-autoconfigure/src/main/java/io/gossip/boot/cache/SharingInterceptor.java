package io.gossip.boot.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ClassUtils;

/** Spring's interceptor, which also tells shared caches for which annotation it works. */
@SuppressWarnings("serial")
final class SharingInterceptor extends CacheInterceptor {

	private static final boolean REACTIVE = AfterCompletion.TRANSACTIONS
			&& ClassUtils.isPresent("reactor.core.publisher.Mono", SharingInterceptor.class.getClassLoader());

	/** Passes the transaction of a reactive call to {@link #getCaches}. */
	private static final ThreadLocal<@Nullable Predicate<Runnable>> COMPLETION = new ThreadLocal<>();

	private final Supplier<SharedCaches> caches;

	SharingInterceptor(CacheInterceptor original, BeanFactory beans, Supplier<SharedCaches> caches) {
		this.caches = caches;
		configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
		setCacheOperationSource(original.getCacheOperationSource());
		setBeanFactory(beans);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		int[] depth = Fills.depth();
		int outside = depth[0];
		try {
			return invokeWithCompletion(invocation);
		}
		finally {
			depth[0] = outside;
		}
	}

	private @Nullable Object invokeWithCompletion(MethodInvocation invocation) throws Throwable {
		// Removing the entry on every call would take longer than a hit.
		COMPLETION.set(null);
		Method method = invocation.getMethod();
		if (!REACTIVE || !(Publisher.class.isAssignableFrom(method.getReturnType())
				|| KotlinDetector.isSuspendingFunction(method))) {
			return super.invoke(invocation);
		}
		ReactiveCompletion completion = new ReactiveCompletion();
		COMPLETION.set(completion::defer);
		try {
			return completion.follow(super.invoke(invocation));
		}
		finally {
			COMPLETION.remove();
		}
	}

	@Override
	protected Collection<? extends Cache> getCaches(CacheOperationInvocationContext<CacheOperation> context,
			CacheResolver resolver) {
		Predicate<Runnable> completion = Objects.requireNonNullElse(COMPLETION.get(), AfterCompletion::defer);
		if (context.getOperation() instanceof CacheableOperation) {
			Fills.depth()[0]++;
		}
		return super.getCaches(context, resolver).stream()
			.map((cache) -> forOperation(cache, context.getOperation(), completion))
			.toList();
	}

	private Cache forOperation(Cache cache, CacheOperation operation, Predicate<Runnable> completion) {
		if (cache instanceof SharedCache shared) {
			return new InvocationCache(shared, operation, completion);
		}
		CacheChannel channel = this.caches.get().expectShared(cache);
		boolean isChange = operation instanceof CachePutOperation || operation instanceof CacheEvictOperation;
		return (channel != null && isChange) ? new TwoLevelChange(cache, channel, completion) : cache;
	}

}
