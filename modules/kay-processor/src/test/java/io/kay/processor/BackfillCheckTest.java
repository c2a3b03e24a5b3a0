package io.kay.processor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A {@code @Backfill} that the engine would refuse or ignore is reported. */
class BackfillCheckTest extends RefusalTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"boolean | yes | boolean; write true or false",
            "byte | 200 | byte; write a whole number from -128 to 127",
            "Long | 1_000 | Long; write a whole number that fits, such as 1000",
            "java.math.BigDecimal | 19,90 | BigDecimal; write a number such as 19.90",
            "java.time.Duration | 30 | Duration; write a whole number and one of ms, s, m, h and d, such as 30m",
            "java.util.UUID | 1-2-3-4-5 | UUID; write all 36 characters of a UUID",
            "java.util.Optional<Integer> | many | Integer; write a whole number that fits, such as 1000",
            "java.time.LocalDateTime | 2030-01-02 | LocalDateTime; write a text that LocalDateTime.parse accepts",
            "java.util.Currency | Euro | Currency; write a text that Currency.getInstance accepts",
            "java.util.Date | today | Date; write a time such as 2026-03-01T10:00:00Z",
            "Color | red | Color; write one of [RED, GREEN]"})
    void aTextThatDoesNotFitItsComponentIsRefused(String type, String text, String end) {
        assertRefused("""
                enum Color { RED, GREEN }
                record Paint(@io.kay.upgrade.Backfill("%s") %s value) {} // here
                """.formatted(text, type), "Paint.value: @Backfill(\"" + text + "\") does not fit " + end);
    }

    @Test
    void aTextAboveItsBoundIsRefused() {
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                    @io.kay.upgrade.Backfill("unknown") @MaxLength(4) abstract String plate(); // here
                    abstract void plate(String value);
                }
                """, "Car.plate: @Backfill(\"unknown\") does not fit String; write at most 4 characters, as @MaxLength"
                + " says");
    }

    @Test
    void soIsOneOnTheFieldOfAClassOrTheParameterOfATransaction() {
        Compiler.Outcome spring = new Compiler(temp)
                .compile(CommentedFindings.annotations("", "org.springframework.transaction.annotation.Transactional"));

        CommentedFindings.assertAsCommented(new Compiler(temp).seeing(spring),
                """
                        import io.kay.upgrade.Backfill;
                        class Line { @SuppressWarnings("kay") @Backfill("one") int count; } // ERROR Line.count … does not fit
                        @org.springframework.transaction.annotation.Transactional class Payments {
                            public void pay(@Backfill("no") boolean tips) {}                // ERROR Payments.pay(tips) … true or
                            public void refund(@Backfill("false") boolean tips) {}
                        }
                        """);
    }

    @Test
    void aSetterIsRefused() {
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                    abstract int seats();
                    @io.kay.upgrade.Backfill("4") abstract void seats(int value); // here
                }
                """, "Car.seats: @Backfill gives state its initial value; move it to the abstract getter");
    }

    @Test
    void aRecordAndAListAreRefused() {
        assertRefused("""
                record Place(int x) {}
                record Trip(@io.kay.upgrade.Backfill("1") Place to) {} // here
                """, "Trip.to: @Backfill cannot give a value of Place; remove it, and annotate the components of that"
                + " record");
        assertRefused("""
                @ActorType abstract class Car implements Actor<Car> {
                    @io.kay.upgrade.Backfill("1") abstract IntList stops(); // here
                }
                """, "Car.stops: @Backfill cannot give a value of IntList; remove it, and let a handler set the value");
    }
}
