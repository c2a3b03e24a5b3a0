package io.kay.internal.dispatch.plain;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The build fails where one object goes into two places of the state, and not where it moves or is copied. */
@Slow
@Promise(page = "docs/values.md", value = "The build fails where one mutable object goes into two places of the state")
class SharedObjectsTest {

    private static final String GAME = """
            @ActorType public class Game {
                public static class Player {
                    String name; int points;
                    public Player() {}
                    public Player(Player other) { name = other.name; }
                }
                public static class Team {
                    Player captain; List<Player> members;
                    public Player getCaptain() { return captain; }
                    public void setCaptain(Player captain) { this.captain = captain; }
                }
                public record Turn(Player player) {}
                public record Score(int points) {}
                private List<Player> players, bench;
                private Map<String, Player> byName;
                private Map<String, ArrayList<String>> tags, labels;
                private List<Turn> turns;
                private List<String> names, formerNames;
                private Player current, previous;
                @SuppressWarnings("kay") private Player best;
                private Team team;
                private Score high = new Score(0), last = new Score(0);
                private Date created, changed;
                private Player find(String n) { return players.stream().filter(p -> p.name.equals(n)).findAny().get(); }
                private void seat(Player p) { players.add(p); }
                private void unseat(Player p) { players.remove(p); }

                void a(Player p) { players.add(p); if (current == null) { current = p; } } // current … players holds
                void b(int i) { current = players.get(i); }                                 // current … players holds
                void c(Player p) { players.add(p); byName.put(p.name, p); }                 // byName … players holds
                void d(String n) { Player p = find(n); p.points++; bench.add(p); }          // bench … players holds
                void e() { for (Player p : players) if (p.points > 0) current = p; }        // current … players holds
                void f() { players.forEach(p -> byName.put(p.name, p)); }                   // byName … players holds
                void g() { current = new Player(); players.add(current); }                  // players … current holds
                void h() { current = previous = new Player(); }                             // current … previous holds
                void i(Player p) { seat(p); team.setCaptain(p); }                           // team … players holds
                void j() { turns.add(new Turn(current)); }                                  // turns … current holds
                void k() { bench = new ArrayList<>(players); }                              // bench … players holds
                void l() { bench.addAll(byName.values()); }                                 // bench … byName holds
                void m(Player p) { byName.put("a", p); byName.put("b", p); }                // byName … already holds
                void n() { var l = new ArrayList<String>(); tags.put("", l); labels.put("", l); } // labels … tags holds
                void o() { current = turns.getLast().player(); }                            // current … turns holds
                void p() { current = team.getCaptain(); }                                   // current … team holds
                void q(Player p) { team.members.add(p); team.captain = p; }                 // team … already holds

                void shift(Player p) { previous = current; current = p; }
                void swap() { Player p = current; current = previous; previous = p; }
                void move(int i) { bench.add(players.remove(i)); }
                void moveFound(String n) { Player p = find(n); unseat(p); bench.add(p); }
                void moveAll() { bench.addAll(players); players.clear(); }
                void moveInLoop() {
                    for (var all = players.iterator(); all.hasNext();) { bench.add(all.next()); all.remove(); }
                }
                void either(Player p) { if (p.points > 0) players.add(p); else bench.add(p); }
                void early(Player p) { if (p.points > 0) { players.add(p); return; } bench.add(p); }
                void cases(Player p) { switch (p.points) { case 0 -> players.add(p); default -> bench.add(p); } }
                void reused() { Player p = new Player(); players.add(p); p = new Player(); bench.add(p); }
                void writeBack(String n) { Player p = byName.get(n); p.points++; byName.put(n, p); }
                void copy() { current = new Player(players.getFirst()); }
                void values(Score s, Date d) { high = s; last = s; created = d; changed = d; }
                void texts() { formerNames = new ArrayList<>(names); names.add(current.name); }
                void known(Player p) { best = p; current = p; }
                public Turn answer() { return new Turn(current); }
            }
            """;

    @TempDir private Path directory;

    @Test
    void eachLineWithACommentGetsOneErrorAndNoOtherLineAny() throws IOException {
        MarkedLines.assertFindings(directory, GAME);
    }

    @Test
    void anObjectThatIsOnlyReplacedMayLieInTwoPlaces() throws IOException {
        String order = """
                @ActorType public class Order {
                    public static class Address {
                        private String city;
                        public String getCity() { return city; }
                        public void setCity(String city) { this.city = city; }
                    }
                    private Address billing, shipping;
                    public void both(Address one) { billing = one; shipping = one; } MARK
                    public void move(String city) { var next = new Address(); next.setCity(city); shipping = next; }
                    public String city() { return billing.getCity(); }
                    CHANGE
                }
                """;

        MarkedLines.assertFindings(directory, order.replace("MARK", "").replace("CHANGE", ""));
        MarkedLines.assertFindings(directory, order.replace("MARK", "// shipping … billing holds")
                .replace("CHANGE", "public void rename() { billing.setCity(null); }"));
    }
}
