package bank;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;

@Entity
@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
class Rate {

	@EmbeddedId
	Currencies id;

	int percent;

	@Embeddable
	record Currencies(String sold, String bought) {
	}

}
