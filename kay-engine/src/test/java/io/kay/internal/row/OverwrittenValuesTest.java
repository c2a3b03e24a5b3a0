package io.kay.internal.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;

/** A small map with texts overwrites a value in place if the new one is as long. */
class OverwrittenValuesTest {

    @ActorType
    static class Glossary {

        @Key private long number;
        private Map<String, String> terms = new TreeMap<>();

        public void define(String term, String meaning) {
            terms.put(term, meaning);
        }

        public void defineInVain(String term, String first, String second) {
            terms.put(term, first);
            terms.put(term, second);
            throw new RefusedException("It is defined well enough");
        }

        public String text() {
            return terms.toString();
        }
    }

    @AutoClose private final ActorSystem system =
            new ActorSystemBuilder().actorType(Glossary.class).failurePolicy(FailurePolicy.UNDO).start();
    private final Glossary glossary = system.actors(Glossary.class).of(1L);

    @BeforeEach
    void fill() {
        glossary.define("a", "one");
        glossary.define("b", "two");
        glossary.define("c", "six");
    }

    @Test
    void aValueOfAnyLengthLeavesItsNeighboursAlone() {
        for (String meaning : new String[] {"ten", "eleven", "", "", "€", "no"}) {
            glossary.define("b", meaning);

            assertThat(glossary.text()).isEqualTo("{a=one, b=" + meaning + ", c=six}");
        }
    }

    @Test
    void aRefusalRestoresWhatWasOverwritten() {
        for (String second : new String[] {"all", "eleven", ""}) {
            assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(() -> glossary.defineInVain("b", "ten", second));

            assertThat(glossary.text()).isEqualTo("{a=one, b=two, c=six}");
        }
    }
}
