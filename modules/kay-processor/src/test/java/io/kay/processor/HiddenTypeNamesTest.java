package io.kay.processor;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

/** The message of a handler is a class with the handler's name, which hides other classes in the generated code. */
@Slow
class HiddenTypeNamesTest extends RefusalTest {

    @Test
    void aHandlerMayHaveTheNameOfAFieldsType() {
        assertAccepted("""
                @ActorType class Atlas {
                    private List<Map<String, Integer>> maps = new ArrayList<>();
                    private Locale locale;
                    private Locale.Category category = Locale.Category.DISPLAY;
                    private List<Locale.Category> categories = new ArrayList<>();
                    private Optional<Date> date;
                    public Map<String, Integer> map() { return maps.getFirst(); }
                    public Locale locale() { return locale; }
                    public Optional<Date> date() { return date; }
                }
                """);
    }
}
