package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanException;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.city.Car;
import io.kay.city.Enter;
import io.kay.city.Explode;
import io.kay.city.RunningCity;
import io.kay.city.Where;
import io.kay.fixtures.Slow;

@Slow
class KayEndpointJmxExtensionTests {

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();

    private static RunningCity run(String access, String showValues) {
        return new RunningCity("spring.main.web-application-type=none", "spring.jmx.enabled=true",
                "kay.failures.policy=panic",
                "management.endpoints.jmx.exposure.include=kay", "management.endpoint.kay.access=" + access,
                "management.endpoint.kay.show-values=" + showValues);
    }

    private static ObjectName name() throws Exception {
        return new ObjectName("org.springframework.boot:type=Endpoint,name=Kay");
    }

    private Object invoke(String operation, Object... arguments) throws Exception {
        String[] signature = Arrays.stream(server.getMBeanInfo(name()).getOperations())
                .filter(each -> each.getName().equals(operation))
                .flatMap(each -> Arrays.stream(each.getSignature()))
                .map(each -> each.getType())
                .toArray(String[]::new);
        return server.invoke(name(), operation, arguments, signature);
    }

    private Map<?, ?> read(String operation, Object... arguments) throws Exception {
        return (Map<?, ?>) invoke(operation, arguments);
    }

    @Test
    void eachOperationOfTheEndpointIsOneOfTheMBean() throws Exception {
        try (RunningCity city = run("unrestricted", "always")) {
            Id<Car> car = city.system().spawn(Enter.at(42));
            city.system().ask(car, new Where()).get(5, TimeUnit.SECONDS);

            assertThat(read("system").get("state")).isEqualTo("RUNNING");
            assertThat(read("types").get("types").toString()).contains("name=Car");
            assertThat(read("type", "Car").get("className")).isEqualTo(Car.class.getName());
            assertThat(read("instances", "Car", null, 10).get("instances").toString()).contains(car.toString());
            assertThat(read("instance", "Car", car.toString()).get("state").toString()).contains("position=42.0");
            assertThat(read("watch", "Car", car.toString(), 1, 1).get("end")).isEqualTo("TIME_OVER");
            assertThat(read("statistics", "Car", "position", null, null).get("count")).isEqualTo(1L);
            assertThat(read("top", "Car", "position", 1, "lowest", null).get("order")).isEqualTo("lowest");
            assertThat(read("queues", "Car", 0, null).get("partition")).isEqualTo(0);
            city.system().send(car, new Explode("rust"));
            await().until(city.system()::isPanicked);
            assertThat(read("panics").get("panics").toString()).contains("rust");
            assertThat(read("panic", 1).get("before").toString()).contains("position=42.0");
            assertThat(read("resolvePanics", "kill-instance", "Road", null).get("resolved")).isEqualTo(0L);
            assertThat(read("resolvePanic", 1, "kill-instance").get("action")).isEqualTo("kill-instance");
            assertThat(city.system().isPanicked()).isFalse();
        }
    }

    @Test
    void aFailureTellsItsReason() throws Exception {
        try (RunningCity _ = run("unrestricted", "always")) {
            assertThatThrownBy(() -> invoke("type", "Nobody")).isInstanceOf(MBeanException.class)
                    .hasMessageContaining("There is no actor type with this name");
            assertThatThrownBy(() -> invoke("instances", "Car", null, 0)).isInstanceOf(MBeanException.class)
                    .hasMessageContaining("limit must be a number from 1 to 1000");
            assertThatThrownBy(() -> invoke("instanceWithKey", "Car", "1")).isInstanceOf(MBeanException.class)
                    .hasMessageContaining("Car has no key");
            assertThatThrownBy(() -> invoke("snapshots")).hasMessageContaining("set kay.snapshot.directory");
            assertThatThrownBy(() -> invoke("snapshot", "x")).hasMessageContaining("set kay.snapshot.directory");
            assertThatThrownBy(() -> invoke("takeSnapshot")).hasMessageContaining("set kay.snapshot.directory");
        }
    }

    @Test
    void onlyReadsAndHidesValuesByDefault() throws Exception {
        try (RunningCity city = run("read-only", "never")) {
            Id<Car> car = city.system().spawn(Enter.at(42));
            city.system().ask(car, new Where()).get(5, TimeUnit.SECONDS);

            assertThat(read("instance", "Car", car.toString()).get("state").toString()).contains("position=******");
            assertThat(server.getMBeanInfo(name()).getOperations()).extracting(MBeanOperationInfo::getName)
                    .contains("panics")
                    .doesNotContain("resolvePanic", "resolvePanics", "takeSnapshot");
        }
    }
}
