package io.kay.repository.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.query.InvalidQueryException;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.text.QueryText;

class QueryTextTests {

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Product.class).inOrder();
    private final Query<Product> all = Query.from(kit.system().actors(Product.class));

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            price = 0.3                                        ; pear
            price > 0.29999999999999999999999 && price<1.5     ; pear
            size.width < 3.5 OR size.width > 1e30              ; fig
            div                                                ; fig
            !div and state == 'LISTED' and sku <> "pear"       ; plum
            sku = 'fig' or sku = 'pear' and price = 2          ; fig
            not (sku in ('fig', 'pear') || sku in ())          ; plum
            price not between 1 and 2 and id is not null       ; pear
            tags not contains 'p' and SIZE(tags) = 1           ; fig
            """)
    void aTextMeansWhatItDoesInSql(String text, String sku) {
        Product.stock(kit.system());

        assertThat(QueryText.where(all, text).stream().map(row -> row.get("sku"))).containsExactly(sku);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            div and prize < 3            ;  9 ; prize   ; has no field 'prize'
            price < 'secret'             ;  9 ; price   ; a number
            price < 1e999999999          ;  9 ; price   ; up to 1000 digits
            state in (DRAFT, secret)     ; 18 ; state   ; one of DRAFT, LISTED
            sku = secret                 ;  7 ; sku     ; in quotes
            sku = 'secret                ;  7 ; sku     ; close its quote
            sku = 'secret' 'secret'      ; 16 ; sku     ; 'and', 'or' or the end
            price <                      ;  8 ; price   ; Expected a value
            price ~ 3                    ;  7 ; price   ; =, !=, <
            price                        ;  1 ; price   ; not a boolean
            price like '1%'              ; 12 ; price   ; not a text
            price between 1              ; 16 ; price   ; two bounds
            tags = 'secret'              ;  8 ; tags    ; contains
            picture = 1                  ; 11 ; picture ; cannot be compared
            id = secret                  ;  6 ; id      ; an id, such as
            (div                         ;  5 ;         ; add )
            div and                      ;  8 ;         ; name of a field
            'secret' = sku               ;  1 ;         ; a field, a comparison and a value
            T(java.lang.Math).abs(1) = 1 ;  2 ; T       ; Expected a comparison
            @bean                        ;  1 ;         ; name of a field
            """)
    void aMistakeHasItsPlaceItsFieldAndWhatWouldBeRight(String text, int position, @Nullable String field,
            String advice) {
        assertThatExceptionOfType(InvalidQueryException.class).isThrownBy(() -> QueryText.where(all, text))
                .withMessageStartingWith("At position " + position + ": ")
                .withMessageContaining(advice)
                .withMessageNotContaining("secret")
                .returns(field, InvalidQueryException::field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"sku, prize; 6: Product has no field", "price down; 7: Expected asc, desc",
            "price,; 7: Expected the name", "tags; 1: tags is not one comparable value"})
    void soHasAWrongOrder(String text, String message) {
        assertThatThrownBy(() -> QueryText.orderBy(all, text)).hasMessageStartingWith("At position " + message);
    }

    @Test
    void lengthAndNestingAreLimited() {
        Product.stock(kit.system());
        String deepest = "!(div or div and ".repeat(20) + "div" + ")".repeat(20);
        String longest = "div||".repeat(399) + "div  ";

        assertThat(QueryText.where(all, deepest).count().join()).isEqualTo(2);
        assertThat(QueryText.where(all, longest).count().join()).isOne();
        assertThat(QueryText.where(all, "sku<" + "''".repeat(990)).count().join()).isZero();
        assertThatThrownBy(() -> QueryText.where(all, "(" + deepest + ")")).hasMessageContaining("more than 20 deep");
        assertThatThrownBy(() -> QueryText.where(all, "!".repeat(1990) + "div")).hasMessageContaining("20 deep");
        assertThatThrownBy(() -> QueryText.where(all, longest + " ")).hasMessageContaining("at most 2000");
    }

    @Test
    void anyTextIsAQueryOrAMistakeWithAPlace() {
        List<String> words = List.of("price", "sku", "tags", "div", "(", ")", "(", ")", ",", "=", "<", "in", "not",
                "between", "and", "or", "is", "null", "empty", "contains", "1", "'a'", "'", "{", "size(tags)");
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            String text = random.ints(random.nextInt(1, 8), 0, words.size())
                    .mapToObj(words::get)
                    .collect(Collectors.joining(" "));
            try {
                assertThat(QueryText.where(all, text).count().join()).isZero();
            } catch (InvalidQueryException e) {
                assertThat(e.position()).as(text).isBetween(1, text.length() + 1);
            }
        }
    }
}
