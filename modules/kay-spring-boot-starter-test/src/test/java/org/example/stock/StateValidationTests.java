package org.example.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.validator.constraints.LuhnCheck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.kay.Actors;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

/** Constraints on state and on results hold after each call, as they do at a flush in JPA. */
@KayTest(properties = "kay.test.commits=true")
@Slow
@Promise(page = "docs/controllers.md", value = "Constraints on state and results hold after each call")
class StateValidationTests {

    @SpringBootApplication
    static class Application {}

    /** A rule that a test can tighten, as a release would. It counts how often it is asked. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE_USE, ElementType.TYPE})
    @Constraint(validatedBy = {Rule.class, RuleOfProduct.class})
    public @interface Allowed {
        String message() default "is not allowed";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    public static class Rule implements ConstraintValidator<Allowed, String> {
        static final AtomicInteger ASKED = new AtomicInteger();

        @Override
        public boolean isValid(String value, ConstraintValidatorContext context) {
            ASKED.incrementAndGet();
            return !value.equals("bad");
        }
    }

    public static class RuleOfProduct implements ConstraintValidator<Allowed, Product> {
        static final AtomicInteger MOST = new AtomicInteger(1000);

        @Override
        public boolean isValid(Product product, ConstraintValidatorContext context) {
            return product.stock() <= MOST.get();
        }
    }

    public record Price(@Positive long cents) {}

    public static class Box {
        @Max(5) int weight;
    }

    public interface Counting {
        @Positive
        int take(int pieces);
    }

    static class Stocked {
        @PositiveOrZero protected int stock;
    }

    @ActorType
    @Allowed
    public static class Product extends Stocked implements Counting {
        private World world;
        private Alarm spoiling;
        @Key private String sku;
        private int reserved;
        @Size(max = 3) private List<@Allowed String> tags = new ArrayList<>();
        private Map<String, @Valid Price> prices = new HashMap<>();
        private List<@Valid Box> boxes = new ArrayList<>();
        @Valid private Box box = new Box();
        @SuppressWarnings("kay:constraint") private Price former = new Price(0);

        public void add(int pieces) { stock += pieces; }

        public int stock() { return stock; }

        public void reserve(int pieces) { reserved += pieces; }

        @AssertTrue
        boolean isCovered() { return reserved == 0 || reserved <= stock; }

        public void tag(String tag) { tags.add(tag); }

        public void retag(String tag) { tags.set(0, tag); }

        public List<String> tags() { return tags; }

        public void price(String customer, long cents) { prices.put(customer, new Price(cents)); }

        public void remember(long cents) { former = new Price(cents); }

        public void pack(int weight) { box.weight = weight; }

        public void stack(int weight) {
            if (boxes.isEmpty()) {
                boxes.add(new Box());
            }
            boxes.getFirst().weight = weight;
        }

        @Override
        public int take(int pieces) { return stock -= pieces; }

        public void moveTo(String other, int pieces) {
            world.send(Product.class, other, product -> product.add(pieces));
            stock -= pieces;
        }

        public void takeFrom(String other, int pieces) {
            stock += pieces;
            world.of(Product.class, other).add(-pieces);
        }

        public void addLater(int pieces) {
            world.sendAfter(Duration.ofSeconds(1), new KeyAddress<>(Product.class, sku),
                    world.message(Product.class, product -> product.add(pieces)));
        }

        public void spoilLater() { spoiling.after(Duration.ofSeconds(1)); }

        @OnAlarm("spoiling")
        void spoil() { stock -= 100; }

        public Fate remove() {
            stock = -1;
            return Fate.DIE;
        }
    }

    @ActorType
    public static class Member {
        @Key @Email private String mail;
        @NotBlank private String name = "";
        @Size(min = 1) private List<String> roles = new ArrayList<>();
        private int visits;

        public void join(String given) {
            name = given;
            roles.addAll(List.of("a", "b"));
        }

        public void drop(int count) { roles.subList(0, count).clear(); }

        public void visit() { visits++; }

        public void greet() {}

        @NotBlank
        public String getName() { return name; }
    }

    @ActorType
    public static class Card {
        @Hidden @LuhnCheck private String number = "0";
        @Hidden @Size(max = 4) private String pin = "";
        @Pattern(regexp = "\\d*", message = "${validatedValue} is no number") private String label = "";

        @Spawn
        public void issue(@Hidden String digits, @Hidden String secret, String text) {
            number = digits;
            pin = secret;
            label = text;
        }

        public void check(@Hidden @Pattern(regexp = "\\d*", message = "is ${validatedValue}") String guess) {}

        @Size(max = 1, message = "is ${validatedValue}")
        public String reveal() { return pin; }
    }

    @ActorType
    public abstract static class Jug {
        @Key private int number;

        abstract int litres();

        abstract void litres(int value);

        @AssertTrue
        boolean isWithinBrim() { return litres() <= 2; }

        public int pour(int more) {
            litres(litres() + more);
            return litres();
        }
    }

    @Autowired ActorTestKit kay;
    @Autowired Actors<Product> products;
    @Autowired Actors<Member> members;
    @Autowired Actors<Card> cards;

    @AfterEach
    void loosenTheRule() {
        RuleOfProduct.MOST.set(1000);
    }

    private static void assertRefused(String text, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(RefusedException.class).hasMessageStartingWith(text);
    }

    private Product stocked(String sku) {
        products.of(sku).add(3);
        return products.of(sku);
    }

    @Test
    void eachKindOfConstraintUndoesItsCall() {
        Product tea = stocked("tea");
        tea.tag("green");
        tea.stack(1);
        tea.remember(-1); // no @Valid leads there
        Map<String, Object> before = kay.state(products.key("tea"));

        assertRefused("Product.stock ", () -> tea.add(-5));
        assertRefused("Product is not allowed", () -> tea.add(1000));
        assertRefused("Product.covered ", () -> tea.reserve(4));
        assertRefused("Product.tags[1]", () -> tea.tag("bad"));
        assertRefused("Product.tags[0]", () -> tea.retag("bad"));
        assertRefused("Product.prices[*].cents ", () -> tea.price("secret", 0));
        assertRefused("Product.box.weight ", () -> tea.pack(6));
        assertRefused("Product.boxes[0].weight ", () -> tea.stack(6));
        assertRefused("take.<return value> ", () -> tea.take(3));

        assertThat(kay.state(products.key("tea"))).usingRecursiveComparison().isEqualTo(before);
        assertThat(tea.take(2)).isOne();
    }

    @Test
    void aChangeByAnAccessorIsValidatedToo() {
        Jug jug = kay.actors(Jug.class).of(1);

        assertThat(jug.pour(1)).isOne();
        assertRefused("Jug.withinBrim ", () -> jug.pour(2));
        assertThat(jug.pour(1)).isEqualTo(2);
    }

    @Test
    void aViolationUndoesTheSendsAndTheTransactionOfItsCall() {
        Product tea = stocked("tea");
        Product rum = stocked("rum");

        assertRefused("Product.stock ", () -> tea.moveTo("rum", 4));
        assertRefused("Product.stock ", () -> tea.takeFrom("rum", 4));
        assertRefused("Product.stock ", () -> kay.transactions().run(() -> {
            tea.add(4);
            rum.add(-4);
        }));
        kay.run();

        assertThat(List.of(tea.stock(), rum.stock())).containsExactly(3, 3);
    }

    @Test
    void aCallThatNobodyWaitsForIsUndoneToo() {
        kay.allowFailures();
        Product tea = stocked("tea");
        products.of("rum").add(50);

        products.send("tea", product -> product.add(-4));
        kay.send(products.all(), products.message(product -> product.add(-5)));
        var _ = products.step(product -> product.add(-6));
        tea.addLater(-7);
        tea.spoilLater();
        kay.advance(Duration.ofSeconds(2));

        assertThat(tea.stock()).isEqualTo(3);
        assertThat(products.of("rum").stock()).isEqualTo(39);
        assertThat(kay.parked()).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void aFirstCallLeavesAValidInstanceOrNone() {
        assertRefused("Member.name ", () -> members.of("ann@example.org").visit());
        assertRefused("Member.name ", () -> members.of("ann@example.org").greet());
        assertRefused("Member.mail ", () -> members.of("ann").join("Ann"));
        assertThat(members.count()).isZero();

        assertThat(members.of("bob@example.org").getName()).isEmpty();
        Member ann = members.of("ann@example.org");
        ann.join("Ann");
        ann.visit();
        assertRefused("Member.roles ", () -> ann.drop(2));
    }

    @Test
    void anInstanceFromBeforeAConstraintCanBeReadMendedAndRemoved() {
        Product tea = stocked("tea");
        Product rum = stocked("rum");
        tea.tag("green");
        RuleOfProduct.MOST.set(2);
        kay.crash();

        assertThat(tea.stock()).isEqualTo(3);
        assertThat(tea.tags()).containsExactly("green");
        tea.add(0);
        tea.pack(0);
        assertRefused("Product is not allowed", () -> tea.reserve(1));
        tea.add(-1);
        tea.reserve(1);
        assertThat(rum.remove()).isEqualTo(Fate.DIE);
    }

    @Test
    void aCollectionIsReadOnlyIfItHasChanged() {
        Product tea = stocked("tea");
        tea.tag("green");
        int asked = Rule.ASKED.get();

        tea.add(1);
        assertThat(tea.tags()).hasSize(1);
        assertThat(Rule.ASKED).hasValue(asked);
        tea.tag("dry");
        assertThat(Rule.ASKED.get()).isGreaterThan(asked);
    }

    @Test
    void noMessageShowsAHiddenValue() {
        assertThatThrownBy(() -> cards.create(card -> card.issue("4711", "98765", "x")))
                .hasMessageContainingAll("Card.number breaks @LuhnCheck", "Card.label x is no number", "Card.pin ")
                .hasMessageNotContainingAny("4711", "98765", "breaks @Size");
        assertThat(cards.count()).isZero();

        Card card = cards.of(cards.create(it -> it.issue("0", "9876", "")));
        assertThatThrownBy(card::reveal).hasMessage("reveal.<return value> breaks @Size");
        assertThatThrownBy(() -> card.check("secret")).hasMessage("check.guess breaks @Pattern");
    }

    @Test
    void aSystemThatCouldNotUndoDoesNotStart() {
        assertThatThrownBy(() -> new ActorSystemBuilder().actorType(Member.class)
                .failurePolicy("Member", FailurePolicy.PANIC)
                .start()).hasMessageContainingAll("Member has a constraint", "remove its policy panic");
    }
}
