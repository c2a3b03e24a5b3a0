package io.kay.processor;

import static io.kay.processor.CommentedFindings.assertAsCommented;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;

/** A converter may be meant to encrypt, so one that kay would not call fails the build. */
@Promise(page = "docs/reference/api.md", value = "No converter is ignored in silence")
class ConverterCheckTest {

    @TempDir private Path temp;

    private static String converter(String name, String type) {
        return ("interface %s { static byte[] toStored(%s value) { return null; }"
                + " static %2$s fromStored(byte[] bytes) { throw new Error(); } } ").formatted(name, type);
    }

    @Test
    void aConverterThatIsNotCalledIsAnError() {
        assertAsCommented(new Compiler(temp), converter("OfText", "String") + converter("OfLong", "long")
                + converter("OfChars", "char[]") + converter("OfPin", "Pin") + converter("Again", "Pin")
                + converter("OfNames", "List<String>") + converter("OfCode", "Code")
                + converter("OfAll", "java.io.Serializable")
                + """
                        class Pin { String digits; }
                        class LongPin extends Pin {}
                        class OfJpa {}
                        record Code(int number) {}
                        @SuppressWarnings("kay") @ConvertedBy(OfText.class)
                        @ActorType class Card {}                                  // ERROR OfText … Secret(String value)
                        @ConvertedBy(OfLong.class) record Sum(long cents) {}      // ERROR OfLong … each long
                        @ConvertedBy(OfChars.class) record Word(char[] chars) {}  // ERROR OfChars … each char[]
                        @ConvertedBy(OfJpa.class) record Mail(String text) {}     // ERROR OfJpa … no converter
                        @ConvertedBy({OfPin.class, Again.class}) record Two(Pin pin) {} // ERROR Again … OfPin converts
                        @ConvertedBy({OfPin.class, OfNames.class}) @ActorType class Cart {
                            private List<LongPin> pins;                           // ERROR Cart.pins … OfPin … as Pin
                            private ArrayList<String> names = new ArrayList<>();  // ERROR Cart.names … OfNames
                        }
                        record Change(Code code) implements Message<Till> {}      // ERROR @ConvertedBy(OfCode.class) on it
                        @ConvertedBy(OfCode.class) @ActorType class Till { @Receive void on(Change change) {} }
                        @ConvertedBy(OfAll.class) @ActorType class Safe { private String word = ""; } // ERROR Safe.word
                        """);
    }

    @Test
    void soIsOneOfASuperclassThatWasCompiledWithoutTheProcessor() {
        Compiler.Outcome library = new Compiler(temp).withoutProcessor()
                .compile(Map.of("p/Base.java", "package p; " + converter("OfText", "String")
                        + "@io.kay.value.ConvertedBy(OfText.class) public class Base {}"));

        assertAsCommented(new Compiler(temp).seeing(library), """
                @ActorType class Card extends Base { private String number = ""; } // ERROR Base: OfText … no effect
                """);
    }

    @Test
    void oneThatIsCalledOrWaivedIsNone() {
        assertAsCommented(new Compiler(temp), converter("OfPin", "Pin") + converter("OfAll", "Object") + """
                class Pin { String digits; }
                class LongPin extends Pin {}
                @ConvertedBy({OfPin.class, OfAll.class}) @ActorType class Cart {
                    private Map<String, List<Pin>> deep;
                    private List<Object> anything;
                    private String name = "";
                    @SuppressWarnings("kay") private List<LongPin> open;
                    public void keep(LongPin pin) {}
                }
                """);
    }
}
