package bank;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongToIntFunction;
import java.util.stream.Stream;

import io.gossip.Codec;
import io.gossip.Subscription;
import io.gossip.Topic;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.OptimisticLockException;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import support.Instances;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static support.Instances.await;

/** Tests the recipe with two instances that share a database, and have a second-level cache each. */
@ExtendWith(OutputCaptureExtension.class)
class HibernateEvictionsTests {

	private static Instances instances;

	private static ConfigurableApplicationContext writer;

	private static ConfigurableApplicationContext reader;

	/** An account that the reader has cached, with its collections. */
	private long id;

	@BeforeAll
	static void start() {
		instances = new Instances(BankApplication.class, "--spring.datasource.url=jdbc:h2:mem:bank;DB_CLOSE_DELAY=-1",
				"--gossip.cache.names=balances");
		writer = instances.join("bank");
		reader = instances.join("bank");
		awaitEvictions();
	}

	@AfterAll
	static void stop() {
		instances.close();
	}

	@BeforeEach
	void createAccount() {
		this.id = newCachedAccount();
	}

	@Test
	void anUpdateEvictsThatEntityAndNoOther() {
		long other = newCachedAccount();
		change((account) -> account.balance = 70);
		assertThat(balance()).isEqualTo(70);
		assertThat(isCached(other)).isTrue();
	}

	@Test
	void aDeletedEntityIsGone() {
		Card card = new Card();
		write(writer, (entities) -> entities.persist(card));
		assertThat((Object) read(reader, (entities) -> entities.find(Card.class, card.id))).isNotNull();
		write(writer, (entities) -> entities.remove(entities.find(Card.class, card.id)));
		awaitEvictions();
		assertThat((Object) read(reader, (entities) -> entities.find(Card.class, card.id))).isNull();
	}

	@Test
	void aCollectionThatIsChangedOrReplacedIsEvicted() {
		change((account) -> account.holders.add("Ada"));
		assertThat(holders()).containsOnly("Ada");
		change((account) -> account.holders = new HashSet<>(Set.of("Grace")));
		assertThat(holders()).containsOnly("Grace");
		change((account) -> account.holders.clear());
		assertThat(holders()).isEmpty();
		change((account) -> account.holders = new HashSet<>(Set.of("Edsger")));
		assertThat(holders()).containsOnly("Edsger");
	}

	@Test
	void aMappedByCollectionIsEvictedIfBothSidesAreChanged() {
		write(writer, (entities) -> {
			Card card = new Card();
			card.account = entities.find(Account.class, this.id);
			card.account.cards.add(card);
			entities.persist(card);
		});
		awaitEvictions();
		assertThat((int) read(reader, (entities) -> entities.find(Account.class, this.id).cards.size())).isOne();
	}

	@Test
	void anEntityWithACompositeIdIsEvicted() {
		Rate rate = new Rate();
		rate.id = new Rate.Currencies("EUR", "USD");
		write(writer, (entities) -> entities.persist(rate));
		assertThat(read(reader, (entities) -> entities.find(Rate.class, rate.id)).percent).isZero();
		write(writer, (entities) -> entities.find(Rate.class, rate.id).percent = 110);
		awaitEvictions();
		assertThat(read(reader, (entities) -> entities.find(Rate.class, rate.id)).percent).isEqualTo(110);
	}

	@Test
	void aStatelessSessionEvictsTheEntity() {
		writer.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class).inStatelessTransaction((session) -> {
			Account account = session.get(Account.class, this.id);
			session.fetch(account.holders);
			session.fetch(account.cards);
			account.balance = 70;
			session.update(account);
		});
		awaitEvictions();
		assertThat(balance()).isEqualTo(70);
	}

	@Test
	void aRollbackEvictsNothing() {
		assertThatIllegalStateException().isThrownBy(() -> write(writer, (entities) -> {
			entities.find(Account.class, this.id).balance = 70;
			entities.flush();
			throw new IllegalStateException();
		}));
		awaitEvictions();
		assertThat(isCached(this.id)).isTrue();
	}

	@Test
	void aChangeWithItsOwnTransactionEvictsSpringsCacheAlthoughItsCallerRollsBack() {
		Balances balances = reader.getBean(Balances.class);
		assertThat(balances.balance(this.id)).isZero();
		assertThatIllegalStateException().isThrownBy(() -> write(writer, (entities) -> {
			writer.getBean(Balances.class).change(this.id, 70);
			throw new IllegalStateException();
		}));
		await().until(() -> balances.balance(this.id) == 70);
	}

	@Test
	void theSecondEvictionRemovesWhatAnOverlappingLoadHasPutBack() {
		// All delayed executors share one thread, so blocking it holds the second eviction back until the load is over.
		CompletableFuture<Void> loaded = new CompletableFuture<>();
		CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run).execute(loaded::join);
		try {
			write(reader, (entities) -> {
				try (Stream<Account> rows = entities.createQuery("from Account where id = " + this.id, Account.class).getResultStream()) {
					CompletableFuture.runAsync(() -> change((account) -> account.balance = 70), (task) -> new Thread(task).start()).join();
					assertThat(isCached(this.id)).isFalse();
					assertThat(rows).hasSize(1);
				}
			});
			assertThat(balance()).as("the control, with the first eviction alone").isZero();
		}
		finally {
			loaded.complete(null);
		}
		await().until(() -> balance() == 70);
	}

	@ParameterizedTest
	@CsvSource({ "true, 70", "false, 0" })
	void aCacheableMethodThatIsEvictedBeforeItsEntityIsFreshOnlyIfItBypassesTheCache(boolean bypasses, int expected) {
		Balances balances = reader.getBean(Balances.class);
		LongToIntFunction method = bypasses ? balances::balance : balances::balanceOfCachedEntity;
		assertThat(method.applyAsInt(this.id)).isZero();
		CompletableFuture<Void> reloaded = new CompletableFuture<>();
		try (Subscription obstacle = topic(reader).subscribe((message) -> reloaded.join())) {
			topic(writer).publish(newMarker());
			writer.getBean(Balances.class).change(this.id, 70);
			await().until(() -> reader.getBean(CacheManager.class).getCache("balances").get(this.id) == null);
			method.applyAsInt(this.id);
		}
		finally {
			reloaded.complete(null);
		}
		awaitEvictions();
		assertThat(method.applyAsInt(this.id)).isEqualTo(expected);
	}

	/** This is also the control: without an eviction, the reader does keep the old state. */
	@Test
	void aBulkUpdateIsMissedButTheVersionKeepsTheOldStateFromBeingWrittenBack() {
		write(writer, (entities) -> entities.createQuery("update versioned Account set balance = 70").executeUpdate());
		awaitEvictions();
		assertThat(balance()).isZero();
		assertThatExceptionOfType(OptimisticLockException.class).isThrownBy(() -> write(reader, (entities) -> {
			entities.find(Account.class, this.id).balance += 1;
			entities.flush();
		}));
	}

	@Test
	void everythingIsEvictedAfterAMessageWasLost() {
		topic(writer).publish("not decodable");
		await().until(() -> !isCached(this.id));
		awaitEvictions();
	}

	@Test
	void aCommitBeforeTheJoinSucceedsWithAWarning(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext alone = instances.startWithoutJoining("bank")) {
			write(alone, (entities) -> entities.find(Account.class, this.id).balance = 70);
		}
		assertThat(output).contains("Other instances may keep an old bank.Account");
	}

	@Test
	void thePropertiesOfTheCacheGuideTurnTheCacheOff() {
		try (ConfigurableApplicationContext uncached = instances.join("other", "--spring.profiles.active=uncached")) {
			assertThat(read(uncached, (entities) -> entities.find(Account.class, this.id)).balance).isZero();
			change((account) -> account.balance = 70);
			assertThat(read(uncached, (entities) -> entities.find(Account.class, this.id)).balance).isEqualTo(70);
		}
	}

	private void change(Consumer<Account> change) {
		write(writer, (entities) -> change.accept(entities.find(Account.class, this.id)));
		awaitEvictions();
	}

	private int balance() {
		return read(reader, (entities) -> entities.find(Account.class, this.id).balance);
	}

	private Set<String> holders() {
		return read(reader, (entities) -> Set.copyOf(entities.find(Account.class, this.id).holders));
	}

	private static long newCachedAccount() {
		Account created = new Account();
		write(writer, (entities) -> entities.persist(created));
		write(reader, (entities) -> {
			Account account = entities.find(Account.class, created.id);
			assertThat(account.holders).isEmpty();
			assertThat(account.cards).isEmpty();
		});
		assertThat(isCached(created.id)).isTrue();
		return created.id;
	}

	private static boolean isCached(long id) {
		return reader.getBean(EntityManagerFactory.class).getCache().contains(Account.class, id);
	}

	/** Waits until the reader has handled all that the writer has sent, which arrives in order. */
	private static void awaitEvictions() {
		String marker = newMarker();
		Set<String> received = ConcurrentHashMap.newKeySet();
		try (Subscription subscription = topic(reader).subscribe((message) -> received.add(message.payload()))) {
			topic(writer).publish(marker);
			await().until(() -> received.contains(marker));
		}
	}

	private static String newMarker() {
		return "{\"name\":\"" + UUID.randomUUID() + "\",\"id\":null}";
	}

	private static Topic<String> topic(ConfigurableApplicationContext instance) {
		return Instances.cluster(instance).topic("hibernate/bank", Codec.string());
	}

	private static void write(ConfigurableApplicationContext instance, Consumer<EntityManager> work) {
		read(instance, (entities) -> {
			work.accept(entities);
			return null;
		});
	}

	private static <T> T read(ConfigurableApplicationContext instance, Function<EntityManager, T> work) {
		EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(instance.getBean(EntityManagerFactory.class));
		return instance.getBean(TransactionTemplate.class).execute((status) -> work.apply(entities));
	}

}
