@SpringBootApplication
public class Application {

    static final ZonedDateTime EPOCH = Instant.EPOCH.atZone(ZoneOffset.UTC);
    static final ZonedDateTime TIME = ZonedDateTime.parse("2030-01-31T12:30:15+01:00[Europe/Rome]");

    public enum Role { ADMIN, GUEST } // version 1
    public enum Role { OWNER, GUEST, ADMIN } // version 2

    public record Seat(int number, @Nullable Role role) {}

    public record Team(int number, List<Role> roles) {}

    public static class Address {
        public String street; // version 2
        public int number;
        public String street; // version 1

        static Address of(int number, String street) {
            Address address = new Address();
            address.number = number;
            address.street = street;
            return address;
        }

        @Override public boolean equals(Object other) {
            return other instanceof Address that && number == that.number && Objects.equals(street, that.street);
        }

        @Override public int hashCode() { return number; }
    }

    @ConvertedBy(Money.Cents.class)
    public record Money(long cents) {
        @KeepsOrder
        public interface Cents {
            static long toStored(Money money) { return money.cents; }
            static Money fromStored(long cents) { return new Money(cents); }
        }
    }

    /** The actor types name its converter, as they would for the class of a library. */
    public record Code(int digits) {}

    public interface CodeText {
        static String toStored(Code code) { return "C" + code.digits; }
        static Code fromStored(String text) { return new Code(Integer.parseInt(text.substring(1))); }
    }

    public interface Happened {}

    @org.springframework.stereotype.Component
    public record Listener(Consumer<Record> events) {
        @KayListener("all")
        void on(Happened event) { events.accept((Record) event); }
    }

    @ActorType
    public static class Owner {
        @Key private long number;

        public long number() { return number; }
    }
}
