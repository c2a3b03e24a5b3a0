package io.kay.migration;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** Six releases of an application, for {@link ReleaseRun}. A second run would spoil all migrations but two. */
final class Accounts {

    static final List<Class<? extends Account>> RELEASES =
            List.of(First.class, Second.class, Third.class, Fourth.class, Fifth.class, Sixth.class);

    private Accounts() {}

    /** All releases have it. From the third on, it counts each account once. */
    @ActorType
    static class Census {
        @Key private String name;
        private int accounts;

        public int add(int more) { return accounts += more; }
    }

    /** The releases from the third on have it. */
    @ActorType
    static class Voucher {
        @Key private int number;
        private int uses;

        public int use(int more) { return uses += more; }
    }

    abstract static class Account {
        protected World world;
        @Key protected String owner;
        protected List<Long> prices;
        protected boolean frozen;

        public void open() {}

        public Fate close() { return Fate.DIE; }

        public void freeze(boolean value) { frozen = value; }

        public void buy(long price) { prices.add(price); }

        public void call(String nickname) {}

        public void remind() {}

        public abstract void earn(int more);

        public abstract void visit(String place);

        public abstract String show();

        protected long sum() { return prices.stream().mapToLong(price -> price).sum(); }

        protected void register() {
            if (frozen) {
                throw new IllegalStateException("as the test wants");
            }
            world.of(Census.class, "all").add(1);
        }
    }

    abstract static class Narrow extends Account {
        protected int points;
        protected Map<String, Integer> visits;

        @Override
        public void earn(int more) { points += more; }

        @Override
        public void visit(String place) { visits.merge(place, 1, Integer::sum); }

        @Override
        public String show() { return prices + " " + points + " " + new TreeMap<>(visits); }
    }

    @ActorType(name = "Account")
    static class First extends Narrow {}

    abstract static class WithTotal extends Narrow {
        protected long total;

        @Override
        public void buy(long price) {
            super.buy(price);
            total += price;
        }

        @Override
        public String show() { return super.show() + " total " + total; }
    }

    @ActorType(name = "Account")
    static class Second extends WithTotal {
        @Migration(1)
        void sumUp() { total = sum(); }
    }

    @ActorType(name = "Account")
    static class Third extends WithTotal {
        @Migration(1)
        void sumUp() { total = sum(); }

        @Migration(value = 2, online = true)
        void enrol() { register(); }

        @Override
        public void open() { register(); }
    }

    abstract static class WithNickname extends WithTotal {
        private String nickname = "";

        @Override
        public void open() { register(); }

        @Override
        public void call(String nickname) { this.nickname = nickname; }

        @Override
        public String show() { return super.show() + " called " + nickname; }
    }

    @ActorType(name = "Account")
    static class Fourth extends WithNickname {
        @Migration(1)
        void sumUp() { total = sum(); }

        @Migration(value = 2, online = true)
        void enrol() { register(); }

        @Migration(3)
        void giveBonus() { points += 50; }
    }

    /** The fourth release, changed as its refusal of the fifth one's state says. */
    @ActorType(name = "Account")
    static class FourthAsAdvised extends WithNickname {
        static final String SKETCH = "@Migration(6) void migratePoints(long points, Map<String, Long> visits)";

        @Migration(6)
        void migratePoints(long points, Map<String, Long> visits) {
            this.points = Math.toIntExact(points / 1000);
            this.visits.clear();
            visits.forEach((place, count) -> this.visits.put(place, Math.toIntExact(count)));
        }
    }

    abstract static class Wide extends Account {
        protected long points;
        protected Map<String, Long> visits;
        protected long total;
        private String nickname = "";

        @Migration(value = 2, online = true)
        void enrol() { register(); }

        @Migration(3)
        void giveBonus() { points += 50; }

        @Migration(4)
        void inThousandths(int points) { this.points = points * 1000L; }

        @Migration(5)
        void countHome() { visits.merge("home", 1L, Long::sum); }

        @Override
        public void open() { register(); }

        @Override
        public void buy(long price) {
            super.buy(price);
            total += price;
        }

        @Override
        public void call(String nickname) { this.nickname = nickname; }

        @Override
        public void earn(int more) { points += more * 1000L; }

        @Override
        public void visit(String place) { visits.merge(place, 1L, Long::sum); }

        @Override
        public String show() {
            return prices + " " + points + " " + new TreeMap<>(visits) + " total " + total + " called " + nickname;
        }
    }

    @ActorType(name = "Account")
    static class Fifth extends Wide {
        @Migration(1)
        void sumUp() { total = sum(); }
    }

    /** It has deleted the first migration. */
    @ActorType(name = "Account")
    static class Sixth extends Wide {
        private String badge = "";

        @Migration(value = 6, online = true)
        void print() { badge += "B" + owner; }

        @Override
        public void open() {
            super.open();
            badge = "B" + owner;
        }

        @Override
        public String show() { return super.show() + " " + badge; }
    }
}
