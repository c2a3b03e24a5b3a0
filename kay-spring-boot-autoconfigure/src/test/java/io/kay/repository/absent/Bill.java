package io.kay.repository.absent;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.index.Index;
import io.kay.index.OrderedIndex;
import io.kay.value.ConvertedBy;
import io.kay.value.KeepsOrder;

/** Has a field of each sort of type, and sets all from a record that also serves as a result. */
@ActorType
@ConvertedBy({Bill.CodeText.class, Bill.Grams.class, Bill.MoneyParts.class})
class Bill {

    enum Role { PAYER, AUDITOR }

    record Code(int number) {}

    interface CodeText {
        static String toStored(Code code) { return "C" + code.number(); }

        static Code fromStored(String text) { return new Code(Integer.parseInt(text.substring(1))); }
    }

    record Weight(int kilos) {}

    @KeepsOrder
    interface Grams {
        static long toStored(Weight weight) { return 1000L * weight.kilos(); }

        static Weight fromStored(long grams) { return new Weight((int) (grams / 1000)); }
    }

    record Money(String text) {}

    record MoneyParts(int amount, Currency currency) {
        static MoneyParts toStored(Money money) {
            return new MoneyParts(Integer.parseInt(money.text().substring(3)),
                    Currency.getInstance(money.text().substring(0, 3)));
        }

        static Money fromStored(MoneyParts parts) { return new Money(parts.currency().toString() + parts.amount()); }
    }

    record Mail(String text) {
        Mail {
            if (!text.contains("@")) {
                throw new IllegalArgumentException("This is no address");
            }
        }
    }

    record Contact(Mail mail) {}

    static class Address {
        private final @Nullable String city;
        private final @Nullable Address former;

        Address(@Nullable String town, @Nullable Address before) {
            city = town;
            former = before;
        }

        @Override
        public String toString() { return city + " after " + former; }
    }

    record Line(BigDecimal price, Optional<Mail> seller, Set<Role> readers) {}

    record Photo(List<Line> lines, Map<Role, ZonedDateTime> seen, List<Money> prices, List<Byte> bits) {}

    record All(ZonedDateTime due, LocalDateTime issued, Date seen,
            Year year, Locale locale, URI link,
            BigInteger serial, Period term, Code code,
            Weight weight, Money total, Address address,
            Photo photo, List<Line> lines, Set<Code> codes,
            List<Money> fees, Map<Role, List<String>> users, Map<YearMonth, @Nullable BigDecimal> sums,
            Map<Instant, @Nullable Line> log, int[] marks, Contact contact,
            @Nullable Integer rating) {}

    @Key private String number;
    private ZonedDateTime due;
    private LocalDateTime issued;
    private Date seen;
    private Year year;
    private Locale locale;
    private URI link;
    private BigInteger serial;
    private Period term;
    @Index private Code code;
    @OrderedIndex private Weight weight;
    private Money total;
    private Address address;
    @SuppressWarnings("kay") private Photo photo; // may stay unset
    private List<Line> lines;
    @Index private Set<Code> codes;
    private List<Money> fees;
    private Map<Role, List<String>> users;
    private Map<YearMonth, @Nullable BigDecimal> sums;
    private Map<Instant, @Nullable Line> log;
    private int[] marks;
    @SuppressWarnings("kay") private Contact contact; // may stay unset
    private @Nullable Integer rating;

    public void open() {}

    public void set(All all) {
        due = all.due();
        issued = all.issued();
        seen = all.seen();
        year = all.year();
        locale = all.locale();
        link = all.link();
        serial = all.serial();
        term = all.term();
        code = all.code();
        weight = all.weight();
        total = all.total();
        address = all.address();
        photo = all.photo();
        lines = all.lines();
        codes = all.codes();
        fees = all.fees();
        users = all.users();
        sums = all.sums();
        log = all.log();
        marks = all.marks();
        contact = all.contact();
        rating = all.rating();
    }
}
