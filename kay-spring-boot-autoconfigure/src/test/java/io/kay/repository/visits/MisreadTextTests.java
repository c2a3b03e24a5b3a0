package io.kay.repository.visits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.query.InvalidQueryException;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.text.QueryText;

class MisreadTextTests {

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Visit.class).inOrder();
    private final Query<Visit> all = Query.from(kit.system().actors(Visit.class));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            seen = 2200-01-31                           | first last
            seen != 2200-01-31                          | before af%er
            seen < 2200-01-31                           | before
            seen <= 2200-01-30                          | before
            seen > 2200-01-31                           | af%er
            seen >= 2200-01-31                          | first last af%er
            seen between 2200-01-31 and 2200-01-31      | first last
            seen in (2200-01-30, 2200-01-31T00:00:00Z)  | before first
            due = 2200-01-31                            | first last
            due is null                                 | before af%er
            guests in (0,1,200) and price in (0, 99)    | before first last af%er
            name like '__\\%%' or name = '“a”;'         | af%er
            """)
    void aDayIsTheWholeDayAndQuotedSignsAreText(String text, String names) {
        Visit.four(kit.system());

        assertThat(QueryText.where(all, text).stream().map(row -> row.get("name")))
                .containsExactlyInAnyOrderElementsOf(List.of(names.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`',
            textBlock = """
                    name = ‘pear’                          |  8 | curly
                    name = 'pear’                          | 13 | curly
                    name = „pear“                          |  8 | curly
                    guests > 1;                            | 11 | semicolon
                    WHERE guests > 1                       |  1 | Leave out 'where'
                    guests\u00a0> 1                        |  7 | no-break space (U+00A0)
                    guests > 1\u200b                       | 11 | invisible
                    guests > −1                            | 10 | minus
                    guests ≥ 1                             |  8 | use <=, >=
                    price < 19,99                          | 11 | decimal point
                    price between 1,5 and 2                | 16 | decimal point
                    price in (5, 19,99)                    | 14 | one value of price or two
                    guests in (1,000)                      | 12 | one value of guests or two
                    guests in (1,500, 2,500)               | 12 | one value of guests or two
                    guests > 1 order by name               | 12 | give these apart
                    name like 'a!%' escape '!'             | 17 | no escape clause
                    name like 'a\\'                        | 11 | ends with a backslash
                    seen = 2200-01-31 12:00:00             | 19 | with T
                    seen is null                           |  9 | never null, as it is not @Nullable; compare it with 1970
                    name is not null                       | 13 | never null
                    token = 123e4567-e89b-12d3-a456-4266   |  9 | whole UUID
                    guests = 1.5                           | 10 | a whole number from
                    guests in (1, 3000000000)              | 15 | to 2147483647
                    size(tags) = -1                        | 14 | from 0 to
                    rating = 1e50                          | 10 | range of a float
                    rating = 1e-50                         | 10 | range of a float
                    name = 'ninechars'                     |  8 | at most 8 characters
                    price between 5 and 1                  | 15 | lower one first
                    tags contains null                     | 15 | in quotes
                    pirce > 1                              |  1 | did you mean 'price'?
                    city = 'a'                             |  1 | did you mean 'address.city'?
                    """)
    void aRefusalNamesTheCause(String text, int position, String cause) {
        assertThatExceptionOfType(InvalidQueryException.class).isThrownBy(() -> QueryText.where(all, text))
                .withMessageContaining(cause)
                .returns(position, InvalidQueryException::position);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"order by name|Leave out 'order by'", "name desc;|semicolon",
            "Gests|did you mean 'guests'?", "colour|field 'colour'; use one of"})
    void soDoesThatOfAnOrder(String text, String cause) {
        assertThatThrownBy(() -> QueryText.orderBy(all, text)).hasMessageContaining(cause);
    }
}
