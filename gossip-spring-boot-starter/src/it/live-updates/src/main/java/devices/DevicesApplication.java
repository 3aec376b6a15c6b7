package devices;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class DevicesApplication {

}
