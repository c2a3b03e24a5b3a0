package org.example.looking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.kay.Actors;
import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.fixtures.Slow;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.repository.KayRepository;
import io.kay.spring.boot.test.KayTest;

/** All ways of looking at instances treat a projection or a key alike. */
@KayTest
@Slow
class LookingTests {

    @SpringBootApplication
    static class Application {}

    @ActorType
    public static class Patient {

        public record Contact(String phone) {}

        @Key @MaxLength(8) private String name;
        private String phone = "";
        private Id<Patient> parent = Id.none();
        private List<Contact> contacts;

        public void register(String number) {
            phone = number;
        }
    }

    interface Patients extends KayRepository<Patient, String> {}

    @Value("#{'***'}")
    @Retention(RetentionPolicy.RUNTIME)
    @interface Stars {}

    interface Direct {
        @Value("#{'***'}")
        String getPhone();
    }

    interface Overriding extends Direct {
        @Override
        String getPhone();
    }

    interface Composed {
        @Stars
        String getPhone();
    }

    interface Referring {
        Direct getParent();
    }

    record Elements(List<Direct> contacts) {}

    record Component(@Value("#{'***'}") String phone) {}

    record Parameter(String phone) {
        Parameter(@Value("#{'***'}") String phone) {
            this.phone = phone;
        }
    }

    @Autowired private Actors<Patient> actors;
    @Autowired private Patients patients;

    @BeforeEach
    void register() {
        actors.of("12345678").register("555");
    }

    @ParameterizedTest
    @ValueSource(classes = {Direct.class, Overriding.class, Composed.class, Referring.class, Elements.class,
            Component.class, Parameter.class})
    void aProjectionWithAnExpressionIsRefused(Class<?> projection) {
        assertThatThrownBy(() -> Query.from(actors).listAs(projection)).hasMessageContaining("hone has @Value");
        assertThatThrownBy(() -> Query.from(actors).page(projection)).hasMessageContaining("hone has @Value");
        assertThatThrownBy(() -> patients.findById("12345678", projection)).hasMessageContaining("hone has @Value");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5000})
    void nobodyHasAKeyThatIsTooLong(int excess) {
        String key = "12345678" + "9".repeat(excess);

        assertThat(actors.find(key).join()).isEmpty();
        assertThat(actors.inspect(actors.key(key)).join()).isEmpty();
        assertThat(patients.existsById(key)).isFalse();
        assertThat(Query.from(actors).where(Condition.of("name", Operator.IN, key)).count().join()).isZero();
        assertThatThrownBy(() -> actors.of(key).register("1")).hasMessageContaining("@MaxLength");
    }
}
