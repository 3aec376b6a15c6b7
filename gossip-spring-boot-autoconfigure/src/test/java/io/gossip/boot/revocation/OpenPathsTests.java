package io.gossip.boot.revocation;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class OpenPathsTests {

	private final OpenPaths paths = new OpenPaths("/", "/actuator");

	@ParameterizedTest
	@CsvSource({ "/actuator, true", "/actuator/health, true", "/livez, true", "/orders, false", "/actuators, false",
			"/actuator/../orders, false", "/actuator/%2e%2e/orders, false", "/actuator/%2E./orders, false" })
	void onlyTheActuatorAndTheProbesAreOpen(String path, boolean isOpen) {
		assertThat(this.paths.isOpen(path)).isEqualTo(isOpen);
	}

}
