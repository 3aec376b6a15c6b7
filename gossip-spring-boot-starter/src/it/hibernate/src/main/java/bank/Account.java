package bank;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;

@Entity
@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
class Account {

	@Id
	@GeneratedValue
	Long id;

	@Version
	int version;

	int balance;

	@ElementCollection
	@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
	Set<String> holders = new HashSet<>();

	@OneToMany(mappedBy = "account")
	@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
	List<Card> cards = new ArrayList<>();

	int getBalance() {
		return this.balance;
	}

}
