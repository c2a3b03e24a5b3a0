package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.LimitExceededException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.RequestId;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** The annotations of a parameter hold in the handler that overrides its method. */
class InheritedParametersTest {

    public interface Payable {
        long pay(@RequestId String request, @MaxLength(3) String currency, long cents);
    }

    @ActorType
    public static class Till implements Payable {

        @Key private long number;
        private long paid;

        @Override
        public long pay(String id, String currency, long cents) {
            paid += cents;
            return paid;
        }
    }

    @Test
    void aRepeatedPaymentIsMadeOnceAndALongTextIsRefused() {
        try (ActorTestKit kit = ActorTestKit.of(Till.class).inOrder()) {
            Till till = kit.actors(Till.class).of(1L);

            assertThat(till.pay("first", "EUR", 5)).isEqualTo(5);
            assertThat(till.pay("first", "EUR", 5)).isEqualTo(5);
            assertThatThrownBy(() -> till.pay("second", "euros", 5)).isInstanceOf(LimitExceededException.class);
            assertThat(till.pay("third", "EUR", 2)).isEqualTo(7);
        }
    }

    @Test
    @Slow
    void withEclipseTooSuchAMethodIsAHandlerWithItsRequestId(@TempDir Path directory) throws IOException {
        String output = Compiler.ECLIPSE.compile(directory.resolve("out"), List.of(), """
                @ActorType public class Cart extends Base implements Payable {
                    private long paid;
                    public long pay(String id) { return ++paid; }
                }
                class Base { public void refund(String id) {} }
                interface Payable { long pay(@RequestId String request); void refund(@RequestId String request); }
                """);

        assertThat(output).isEmpty();
        assertThat(directory.resolve("out-sources/app/Cart__Plain.java")).content()
                .containsPattern("record Pay\\(.*RequestId")
                .containsPattern("record Refund\\(.*RequestId");
    }
}
