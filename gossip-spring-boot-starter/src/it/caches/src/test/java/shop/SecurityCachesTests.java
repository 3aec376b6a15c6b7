package shop;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import javax.sql.DataSource;

import io.gossip.config.InvalidSettingException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.security.acls.domain.AclAuthorizationStrategy;
import org.springframework.security.acls.domain.AclAuthorizationStrategyImpl;
import org.springframework.security.acls.domain.BasePermission;
import org.springframework.security.acls.domain.ConsoleAuditLogger;
import org.springframework.security.acls.domain.DefaultPermissionGrantingStrategy;
import org.springframework.security.acls.domain.ObjectIdentityImpl;
import org.springframework.security.acls.domain.PrincipalSid;
import org.springframework.security.acls.domain.SpringCacheBasedAclCache;
import org.springframework.security.acls.jdbc.BasicLookupStrategy;
import org.springframework.security.acls.jdbc.JdbcMutableAclService;
import org.springframework.security.acls.model.AclCache;
import org.springframework.security.acls.model.MutableAcl;
import org.springframework.security.acls.model.MutableAclService;
import org.springframework.security.acls.model.NotFoundException;
import org.springframework.security.acls.model.ObjectIdentity;
import org.springframework.security.acls.model.PermissionGrantingStrategy;
import org.springframework.security.acls.model.Sid;
import org.springframework.security.authentication.CachingUserDetailsService;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserCache;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.cache.SpringCacheBasedUserCache;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static shop.TwoInstances.cache;

/** Tests the advice on Spring Security's caches, and that its own classes need it. */
class SecurityCachesTests {

	private static final PermissionGrantingStrategy GRANTING = new DefaultPermissionGrantingStrategy(
			new ConsoleAuditLogger());

	private static final AclAuthorizationStrategy AUTHORIZATION = new AclAuthorizationStrategyImpl(
			new SimpleGrantedAuthority("ADMIN"));

	private static final Function<Cache, AclCache> RECIPE = (cache) -> new SharedAclCache(cache, GRANTING,
			AUTHORIZATION);

	private static final Function<Cache, AclCache> PLAIN = (cache) -> new SpringCacheBasedAclCache(cache, GRANTING,
			AUTHORIZATION);

	private static final Sid READER = new PrincipalSid("reader");

	private static final ObjectIdentity FOLDER = new ObjectIdentityImpl("Folder", 1L);

	private static final int DOCUMENTS = 10;

	/** Spring Security asks for generated keys as older versions of H2 expect. */
	@AutoClose
	private static final TwoInstances SHOP = new TwoInstances(TwoInstances.Shop.class,
			"--spring.datasource.url=jdbc:h2:mem:acls;MODE=LEGACY");

	private final AtomicInteger queries = new AtomicInteger();

	private static ObjectIdentity document(long id) {
		return new ObjectIdentityImpl("Document", id);
	}

	@BeforeEach
	void letTheReaderReadAFolderOfDocuments() {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("admin", "", "ADMIN"));
		SHOP.one.getBean(JdbcTemplate.class).execute("drop all objects");
		new ResourceDatabasePopulator(new ClassPathResource("createAclSchema.sql"))
			.execute(SHOP.one.getBean(DataSource.class));
		MutableAclService acls = service(SHOP.one, RECIPE);
		cache(SHOP.one, "acls").clear();
		inTransaction(() -> {
			MutableAcl folder = acls.createAcl(FOLDER);
			folder.insertAce(0, BasePermission.READ, READER, true);
			acls.updateAcl(folder);
			for (int id = 0; id < DOCUMENTS; id++) {
				MutableAcl document = acls.createAcl(document(id));
				document.setParent(folder);
				acls.updateAcl(document);
			}
		});
		this.queries.set(0);
	}

	@AfterEach
	void logOut() {
		SecurityContextHolder.clearContext();
	}

	@Test
	void withTheRecipeEachInstanceLoadsEachAclOnceAndReadsClearNothing() {
		assertThat(clearsWhileReading(RECIPE)).isZero();
		assertThat(this.queries).hasValue(2 * (DOCUMENTS + 1));
	}

	@Test
	void aPlainBeanOnAListedCacheFailsTheStart() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> new TwoInstances(WithAcls.class, "--acls=acls", "--recipe=false").close())
			.withMessageContainingAll("'acls'", "deleted ACL", "SharedAclCache");
	}

	@ParameterizedTest
	@CsvSource({ "acls, true", "unlisted, false" })
	void theRecipeAndAnUnlistedCacheLetItStart(String name, boolean isRecipe) {
		try (TwoInstances shop = new TwoInstances(WithAcls.class, "--acls=" + name, "--recipe=" + isRecipe)) {
			assertThat(shop.one.getBean(AclCache.class) instanceof SharedAclCache).isEqualTo(isRecipe);
		}
	}

	@Test
	void withoutTheRecipeReadsKeepClearingTheCache() {
		assertThat(clearsWhileReading(PLAIN)).isGreaterThan(2 * DOCUMENTS);
		assertThat(this.queries).hasValueGreaterThanOrEqualTo(3 * 2 * DOCUMENTS);
	}

	@ParameterizedTest
	@CsvSource({ "true, false", "false, true" })
	void onlyWithTheRecipeAnAclThatIsDeletedWhereItIsNotCachedGrantsNothing(boolean isRecipe, boolean isGranted) {
		Function<Cache, AclCache> kind = isRecipe ? RECIPE : PLAIN;
		assertThat(mayRead(service(SHOP.two, kind), 0)).isTrue();
		SHOP.awaitEvictions("acls");
		inTransaction(() -> service(SHOP.one, kind).deleteAcl(document(0), false));
		assertThat(mayRead(service(SHOP.two, kind), 0)).isEqualTo(isGranted);
	}

	@Test
	void aPermissionThatIsRemovedFromTheParentIsGoneOnBothInstances() {
		MutableAclService one = service(SHOP.one, RECIPE);
		List<MutableAclService> both = List.of(one, service(SHOP.two, RECIPE));
		assertThat(both).allMatch((acls) -> mayRead(acls, 0));
		inTransaction(() -> {
			MutableAcl folder = (MutableAcl) one.readAclById(FOLDER);
			folder.deleteAce(0);
			one.updateAcl(folder);
		});
		assertThat(both).noneMatch((acls) -> mayRead(acls, 0) || mayRead(acls, 1));
	}

	@Test
	void anEvictionByPrimaryKeyReachesTheOtherInstance() {
		MutableAcl folder = (MutableAcl) service(SHOP.two, RECIPE).readAclById(FOLDER);
		AclCache other = RECIPE.apply(cache(SHOP.two, "acls"));
		assertThat(other.getFromCache(folder.getId())).isNotNull();
		RECIPE.apply(cache(SHOP.one, "acls")).evictFromCache(folder.getId());
		SHOP.awaitEvictions("acls");
		assertThat(other.getFromCache(FOLDER)).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "users, false, 5", "users, true, 2", "unlisted, false, 2" })
	void usersStayCachedOnlyWithPutIfAbsentOrInAnUnlistedCache(String name, boolean isPutIfAbsent, int loads) {
		cache(SHOP.one, name).clear();
		for (int round = 0; round < 4; round++) {
			for (ConfigurableApplicationContext instance : List.of(SHOP.one, SHOP.two)) {
				CachingUserDetailsService users = new CachingUserDetailsService((username) -> {
					this.queries.incrementAndGet();
					return User.withUsername(username).password("").build();
				});
				users.setUserCache(userCache(cache(instance, name), isPutIfAbsent));
				SHOP.awaitEvictions("users");
				users.loadUserByUsername("reader");
			}
		}
		assertThat(this.queries).hasValue(loads);
	}

	private static UserCache userCache(Cache cache, boolean isPutIfAbsent) {
		return !isPutIfAbsent ? new SpringCacheBasedUserCache(cache) : new SpringCacheBasedUserCache(cache) {

			@Override
			public void putUserInCache(UserDetails user) {
				cache.putIfAbsent(user.getUsername(), user);
			}

		};
	}

	/** Reads each document three times on both instances. */
	private double clearsWhileReading(Function<Cache, AclCache> kind) {
		double before = clears();
		for (int read = 0; read < 3 * DOCUMENTS; read++) {
			for (ConfigurableApplicationContext instance : List.of(SHOP.one, SHOP.two)) {
				assertThat(mayRead(service(instance, kind), read % DOCUMENTS)).isTrue();
				SHOP.awaitEvictions("acls");
			}
		}
		return clears() - before;
	}

	private static double clears() {
		return SHOP.two.getBean(MeterRegistry.class)
			.get("gossip.cache.clears")
			.functionCounters()
			.stream()
			.mapToDouble(FunctionCounter::count)
			.sum();
	}

	private static boolean mayRead(MutableAclService acls, int id) {
		try {
			return acls.readAclById(document(id)).isGranted(List.of(BasePermission.READ), List.of(READER), true);
		}
		catch (NotFoundException ex) {
			return false;
		}
	}

	/** Changes something on the first instance, and waits for its evictions. */
	private static void inTransaction(Runnable work) {
		SHOP.one.getBean(TransactionTemplate.class).executeWithoutResult((status) -> work.run());
		SHOP.awaitEvictions("acls");
	}

	private MutableAclService service(ConfigurableApplicationContext instance, Function<Cache, AclCache> kind) {
		DataSource database = instance.getBean(DataSource.class);
		// This proxy lets the lookups take part in the transactions of the application's data source.
		DataSource counting = new TransactionAwareDataSourceProxy(database) {

			@Override
			public Connection getConnection() throws SQLException {
				SecurityCachesTests.this.queries.incrementAndGet();
				return super.getConnection();
			}

		};
		AclCache cache = kind.apply(cache(instance, "acls"));
		return new JdbcMutableAclService(database, new BasicLookupStrategy(counting, cache, AUTHORIZATION, GRANTING),
				cache);
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class WithAcls {

		@Bean
		AclCache aclCache(CacheManager caches, @Value("${acls}") String name, @Value("${recipe}") boolean isRecipe) {
			return (isRecipe ? RECIPE : PLAIN).apply(caches.getCache(name));
		}

	}

}
