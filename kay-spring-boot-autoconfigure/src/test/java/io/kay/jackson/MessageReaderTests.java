package io.kay.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

import io.kay.depot.Crate;
import io.kay.depot.Shelf;

class MessageReaderTests {

    private static final String COMPLETE =
            """
                    {"name": "a", "labels": [{"text": "b", "size": 1}], "places": {"c": {"row": 1, "column": 2}}, "weight": 1.5}""";

    private final JsonMapper mapper = JsonMapper.builder().addModule(new IdModule(() -> {
        throw new AssertionError("there are no ids");
    })).build();

    @Test
    void aMessageIsRead() {
        assertThat(mapper.readValue(COMPLETE, Shelf.Put.class)).isEqualTo(new Shelf.Put("a",
                List.of(new Shelf.Label("b", 1)), Map.of("c", new Shelf.Place(1, 2)), Optional.empty(),
                new BigDecimal("1.5")));
        assertThat(mapper.readValue("{\"number\":7}", Crate.Deliver.class)).isEqualTo(new Crate.Deliver(7));
    }

    @Test
    void theConstructorMayReplaceWhatIsMissing() {
        assertThat(mapper.readValue(COMPLETE.replace("weight", "wait"), Shelf.Put.class).weight())
                .isEqualTo(BigDecimal.ZERO);
    }

    /** The first column becomes the second. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '#', value = {
            "\"name\": \"a\"    | \"nam\": \"a\"        | name is missing",
            "\"name\": \"a\"    | \"name\": null        | name is missing",
            "\"name\": \"a\"    | \"name\": []          | name is missing or has a value of the wrong kind",
            "\"text\": \"b\"    | \"text\": null        | labels[0].text is missing",
            "{\"text\": \"b\",  | null, {\"text\": \"b\", | labels[0] is missing",
            "\"size\": 1        | \"size\": null        | labels[0].size is missing or has a value of the wrong kind",
            "\"size\": 1        | \"size\": \"big\"     | labels[0].size is missing or has a value of the wrong kind",
            "{\"row\": 1,       | null, \"d\": {\"row\": 1, | places[*] is missing",
            "\"row\": 1         | \"row\": \"x\"        | places[*].row is missing or has a value of the wrong kind",
            "\"size\": 1        | \"size\": 3000000000  | labels[0].size is out of range",
            "\"weight\": 1.5    | \"weight\": 1e99999   | weight has 1 digits"})
    void whatCannotBeSentIsRefused(String part, String instead, String refusal) {
        String json = COMPLETE.replace(part, instead);

        assertThat(json).isNotEqualTo(COMPLETE);
        assertThatThrownBy(() -> mapper.readValue(json, Shelf.Put.class))
                .rootCause()
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageStartingWith(refusal);
        assertThatThrownBy(() -> mapper.readValue("[" + json + "]", new TypeReference<List<Shelf.Put>>() {}))
                .hasRootCauseInstanceOf(InvalidMessageException.class);
    }

    @Test
    void aMismatchOfTheWholeMessageStaysJacksons() {
        assertThatThrownBy(() -> mapper.readValue("[]", Shelf.Put.class)).isInstanceOf(MismatchedInputException.class);
    }

    /** Other records may have nulls. */
    @Test
    void onlyMessagesAreChecked() {
        assertThat(mapper.readValue("{\"size\":1}", Shelf.Label.class).text()).isNull();
    }
}
