package io.gossip.internal.protocol;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.gossip.Subscription;
import io.gossip.internal.observer.ProtocolObserver;
import io.gossip.testing.Undeclared;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class CompositeObserverTests {

	@Test
	void everyObserverGetsEveryCallInOrder() throws Exception {
		List<String> heard = new ArrayList<>();
		ProtocolObserver composite = new CompositeObserver(recording("a", heard), recording("b", heard));
		int methods = 0;
		for (Method method : ProtocolObserver.class.getMethods()) {
			if (Modifier.isStatic(method.getModifiers())) {
				continue;
			}
			heard.clear();
			method.invoke(composite, Arrays.stream(method.getParameterTypes()).map(this::anything).toArray());
			assertThat(heard).containsExactly("a " + method.getName(), "b " + method.getName());
			methods++;
		}
		assertThat(methods).isGreaterThan(15);
	}

	@Test
	void anObserverGetsCallsUntilItsSubscriptionIsClosed() {
		List<String> heard = new ArrayList<>();
		CompositeObserver composite = new CompositeObserver(recording("a", heard));
		Subscription subscription = composite.add(recording("b", heard));
		composite.onSyncStarted();
		subscription.close();
		composite.onMessageDuplicate();
		assertThat(heard).containsExactly("a onSyncStarted", "b onSyncStarted", "a onMessageDuplicate");
	}

	@Test
	void closingASubscriptionTwiceLeavesAnotherOneOfTheSameObserver() {
		List<String> heard = new ArrayList<>();
		ProtocolObserver observer = recording("a", heard);
		CompositeObserver composite = new CompositeObserver();
		Subscription first = composite.add(observer);
		composite.add(observer);
		first.close();
		first.close();
		composite.onSyncStarted();
		assertThat(heard).containsExactly("a onSyncStarted");
	}

	@Test
	void onlyAGuardedListCatchesTheExceptionsOfItsObservers() {
		List<String> heard = new ArrayList<>();
		ProtocolObserver broken = new ProtocolObserver() {

			@Override
			public void onSyncStarted() {
				Undeclared.raise(new IOException("planted"));
			}

		};
		CompositeObserver guarded = CompositeObserver.guarded((failure) -> heard.add(failure.getMessage()));
		guarded.add(broken);
		guarded.add(recording("b", heard));
		guarded.onSyncStarted();
		assertThat(heard).containsExactly("planted", "b onSyncStarted");
		assertThatThrownBy(new CompositeObserver(broken)::onSyncStarted).hasMessage("planted");
	}

	private @Nullable Object anything(Class<?> type) {
		if (type == boolean.class) {
			return true;
		}
		return (type == int.class) ? (Object) 1 : (type == long.class) ? (Object) 1L : null;
	}

	private static ProtocolObserver recording(String name, List<String> heard) {
		return (ProtocolObserver) Proxy.newProxyInstance(CompositeObserverTests.class.getClassLoader(),
				new Class<?>[] { ProtocolObserver.class }, (proxy, method, arguments) -> {
					if (method.getName().equals("equals")) {
						return proxy == arguments[0];
					}
					heard.add(name + " " + method.getName());
					return null;
				});
	}

}
