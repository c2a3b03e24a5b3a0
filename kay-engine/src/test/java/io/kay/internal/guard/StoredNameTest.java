package io.kay.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.ParameterizedType;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorTrait;
import io.kay.failure.Refusal;
import io.kay.fixtures.Slow;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.reply.Throttled;

/** The names of kay's own classes that are in stored data. A class may move, but no name here may change. */
class StoredNameTest {

    @Test
    void aClassThatHasMovedKeepsItsStoredName() {
        assertThat(StoredName.of(LateAnswer.class)).isEqualTo("io.kay.message.LateAnswer");
        assertThat(StoredName.of(Throttled.class)).isEqualTo("io.kay.reply.Throttled");
        assertThat(StoredName.of(Throttled.Unavailable.class)).isEqualTo("io.kay.reply.Throttled$Unavailable");
        assertThat(StoredName.isOfCall(LateAnswer.class)).isFalse();
    }

    /** Traits and refusals are stored under the names of their classes, so they must not move at all. */
    @Test
    @Slow
    void eachMessageTraitAndRefusalOfTheEngineHasTheNameThatIsStored() {
        JavaClasses engine = new ClassFileImporter().importPath("target/classes");

        assertThat(engine).filteredOn(type -> type.isAnnotatedWith(ActorTrait.class))
                .map(JavaClass::getName)
                .containsExactlyInAnyOrder("io.kay.domain.DomainListener", "io.kay.subscription.SubscriptionListener");
        assertThat(engine).filteredOn(type -> type.isAnnotatedWith(Refusal.class))
                .map(JavaClass::getName)
                .containsExactlyInAnyOrder("io.kay.transaction.Missing", "io.kay.transaction.Taken");
        assertThat(engine.stream().flatMap(StoredNameTest::encodedBy).map(StoredName::of)).containsExactlyInAnyOrder(
                "io.kay.domain.DomainListener$DomainGone", "io.kay.subscription.SubscriptionListener$Ended",
                "io.kay.transaction.Missing", "io.kay.transaction.Taken", "io.kay.message.LateAnswer",
                "io.kay.parking.run.Overtaken", "io.kay.parking.run.ParkedBirth", "io.kay.turn.transaction.Claim$Open",
                "io.kay.turn.transaction.Claim$Owners", "io.kay.turn.transaction.Claim$Update",
                "io.kay.turn.transaction.KeyEntry$Forget", "io.kay.turn.transaction.KeyEntry$Keep",
                "io.kay.turn.transaction.KeyEntry$Open", "io.kay.turn.transaction.KeyEntry$Read",
                "io.kay.turn.transaction.KeyEntry$Reserve", "io.kay.turn.transaction.Receipt$Forget",
                "io.kay.turn.transaction.Receipt$Keep", "io.kay.turn.transaction.Receipt$Open",
                "io.kay.turn.transaction.Receipt$Read");
    }

    /** The class of message, if the type is the codec of one. */
    private static Stream<Class<?>> encodedBy(JavaClass type) {
        return type.isAssignableTo(MessageCodec.class)
                && type.reflect().getGenericSuperclass() instanceof ParameterizedType codec
                && codec.getActualTypeArguments()[0] instanceof Class<?> message ? Stream.of(message) : Stream.empty();
    }
}
