package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.KeyAddress;
import io.kay.Panic;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.Text;
import io.kay.internal.row.redact.SqlValues;
import io.kay.test.ActorTestKit;
import io.kay.value.ConvertedBy;

/** A mark hides its value inside classes, collections, absent values and converted values. */
@Promise(page = "docs/personal-data.md#hide-a-field",
        value = "Hidden values appear nowhere, also if they lie inside other values")
class HiddenPartsTest {

    interface HasCode {
        @Hidden
        String getCode();
    }

    static class Base<T> {
        T inherited;
    }

    static class Card extends Base<Login> implements HasCode {
        String owner = "ann";
        @Hidden String pin;
        String code;
        Card spare;

        Card(String secret) {
            pin = secret + "-pin";
            code = secret + "-code";
            inherited = new Login("bob", secret + "-inherited");
        }

        @Override
        public String getCode() { return code; }

        @Override
        public String toString() { return owner + pin + code + spare + inherited; }
    }

    record Login(String user, @Hidden String password) {}

    record Token(String issuer, @Hidden String value) {}

    interface TokenText {
        static String toStored(Token token) { return token.issuer + " " + token.value; }

        static Token fromStored(String text) { return new Token(text.split(" ")[0], text.split(" ")[1]); }
    }

    /** Only the stored record has the mark. */
    interface PatternLogin {
        static Login toStored(Pattern pattern) { return new Login("", pattern.pattern()); }

        static Pattern fromStored(Login login) { return Pattern.compile(login.password); }
    }

    record Box(Card card, @Nullable Login none, Optional<Login> maybe, Set<Login> set,
            Map<String, List<@Nullable Login>> lists, Token token, Pattern pattern) {

        static Box of(String secret) {
            Card card = new Card(secret);
            card.spare = new Card(secret + "-spare");
            return new Box(card, null, Optional.of(new Login("cy", secret + "-maybe")),
                    Set.of(new Login("di", secret + "-set")),
                    Map.of("password", Arrays.asList(null, new Login("ed", secret + "-list"))),
                    new Token("bank", secret + "-token"), Pattern.compile(secret + "-pattern"));
        }
    }

    static class Street {
        String name = "Elm";
        Integer number;
    }

    @ActorType
    @ConvertedBy({TokenText.class, PatternLogin.class})
    static class Safe {
        @Key private String name;
        private @Nullable Box box;
        private List<Box> boxes = new ArrayList<>();
        private Login[] logins;
        @Hidden private @Nullable String unset;

        public void fill(int count) {
            box = Box.of("SECRET-field");
            boxes.add(Box.of("SECRET-element"));
            logins = Collections.nCopies(count, new Login("flo", "SECRET-array")).toArray(Login[]::new);
        }

        public void fail(Box given) {
            throw new IllegalStateException("Wrong " + logins[0] + given + box + boxes);
        }

        public void move(Street to, Street from) { throw new IllegalStateException(); }
    }

    @AutoClose private final ActorTestKit kay =
            ActorTestKit.of(Safe.class).failurePolicy(FailurePolicy.PANIC).inOrder().allowPanics();

    private Panic panic(int logins, Consumer<Safe> call) {
        Actors<Safe> safes = kay.actors(Safe.class);
        safes.of("a").fill(logins);
        kay.send(new KeyAddress<>(Safe.class, "a"), safes.message(call));
        kay.run();
        return kay.panics().getFirst();
    }

    @Test
    void neitherStateNorMessageNorExceptionShowsAHiddenPart() {
        Panic panic = panic(1, safe -> safe.fail(Box.of("SECRET-given")));

        assertThat(panic.before().toString()).doesNotContain("SECRET")
                .contains("owner=ann", "none=null", "user=cy", "user=di", "user=ed", "user=flo", "unset=******");
        assertThat(Text.of(panic.message())).doesNotContain("SECRET").contains("owner=ann", "token=******");
        assertThat(new SqlValues().json(panic.message())).doesNotContain("SECRET").contains("\"owner\":\"ann\"");
        assertThat(Text.message(panic.cause())).doesNotContain("SECRET").startsWith("Wrong Login[user=flo");
    }

    @Test
    void aPackedValueThatIsTooLargeToTakeApartIsMaskedWhole() {
        Panic panic = panic(2000, safe -> safe.fail(Box.of("SECRET-given")));

        assertThat(panic.before()).containsEntry("logins", "******");
        assertThat(Text.message(panic.cause())).isEqualTo("******");
    }

    @Test
    void aClassIsShownByItsFields() {
        assertThat(Text.ofMessage(panic(0, safe -> safe.move(new Street(), null)).message()))
                .endsWith("[to=Street[name=Elm, number=null], from=null]");
    }
}
