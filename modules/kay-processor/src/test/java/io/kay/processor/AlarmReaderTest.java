package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.internal.processor.model.DurationText;

/** Mistakes in alarms and their handlers. */
class AlarmReaderTest extends RefusalTest {

    @Test
    void alarmsAndHandlersThatMakeNoPairs() {
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                    abstract Alarm wash(); // here
                    abstract Alarm tax();
                    abstract void tax(Alarm value); // here
                    @OnAlarm("tax") void pay() {}
                    @OnAlarm("tax") void payAgain() {} // here
                    @OnAlarm("oil") void change() {} // here
                    @OnAlarm("idle") void rust() {} // here
                }
                """, "Car.wash: the alarm has no handler; annotate a method with @OnAlarm(\"wash\")",
                "Car.tax: Alarm is modified in place; remove the setter",
                "Car.payAgain: the alarm \"tax\" is already handled by Car.pay; keep one of the two handlers",
                "Car.change: Car has no alarm \"oil\"; declare: abstract Alarm oil()",
                "Car.rust: Car has no alarm \"idle\"; annotate the type with @ExpireWhenIdle");
    }

    @Test
    void handlersThatCannotBeCalled() {
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                    abstract Alarm a(); abstract Alarm b(); abstract Alarm c(); abstract Alarm d();
                    @OnAlarm("a") private void hidden() {} // here
                    @OnAlarm("b") void takes(int times) {} // here
                    @OnAlarm("c") int gives() { return 1; } // here
                    @OnAlarm(value = "d", every = "0s") void often() {} // here
                }
                """, "Car.hidden: a handler cannot be private; remove private",
                "Car.takes: the handler of an alarm gets no message; declare no parameter, or only World",
                "Car.gives: the handler of an alarm must return void or Fate, not int",
                "Car.often: every = \"0s\" " + DurationText.EXPECTED);
    }

    @Test
    void mistakesOfIdleExpiry() {
        assertRefused("""
                @ActorType @ExpireWhenIdle("soon") abstract class Car implements Actor<Car> { // here
                    abstract Alarm idle(); // here
                    @OnAlarm(value = "idle", every = "1s") void rust() {} // here
                }
                """, "Car: @ExpireWhenIdle(\"soon\") " + DurationText.EXPECTED,
                "Car.idle: @ExpireWhenIdle has an alarm of this name; rename this one",
                "Car.rust: the idle alarm repeats by the time of @ExpireWhenIdle; remove every");
    }

    @Test
    void tooManyAlarms() {
        assertRefused(IntStream.range(0, 65)
                .mapToObj("abstract Alarm a%1$s(); @OnAlarm(\"a%1$s\") void on%1$s() {}"::formatted)
                .collect(Collectors.joining("", "@ActorType abstract class Car implements Actor<Car> {", "} // here")),
                "Car: an actor type has at most 64 alarms, not 65; keep the times in a list, and set one alarm to the"
                        + " earliest");
    }

    @Test
    void namesOfTheUserDoNotClashWithGeneratedCode() {
        assertAccepted("""
                @ActorType abstract class Car implements Actor<Car> {
                    record Alarm() implements Spawning<Car> {}
                    record AlarmClock() {}
                    abstract io.kay.Alarm read();
                    @Spawn void clock(Alarm alarm) {}
                    @OnAlarm("read") void write() {}
                }
                """);
    }

    @ParameterizedTest
    @CsvSource({"1ms, 1", "2s, 2000", "3m, 180000", "1h, 3600000", "1d, 86400000", "PT1M30S, 90000"})
    void durationsHaveUnits(String text, long millis) {
        assertThat(DurationText.micros(text)).hasValue(1000 * millis);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "-1s", "1.5h", "PT0.0001S", "99999999999999d", "99999999999999999999s"})
    void otherTextsAreNoDurations(String text) {
        assertThat(DurationText.micros(text)).isEmpty();
    }
}
