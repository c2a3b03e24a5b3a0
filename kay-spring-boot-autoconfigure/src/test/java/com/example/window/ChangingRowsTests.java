package com.example.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;

import io.kay.Id;
import io.kay.fixtures.Slow;
import io.kay.repository.KayRepositories;
import io.kay.test.ActorTestKit;

/** Pages through 15,000 tickets in three domains, while others are born, die and change their rank. */
@Slow
class ChangingRowsTests {

    private static final int ROWS = 15_000;
    /** Few, so that most windows end within a tie. */
    private static final int RANKS = 1000;

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Ticket.class).machines(3).seed(1);
    private final Random random = new Random(1);
    private final List<Id<Ticket>> alive = new ArrayList<>();
    /** Those that live throughout and keep their rank. */
    private final Set<Id<Ticket>> steady = new HashSet<>();

    @Test
    void byPositionEachSteadyTicketComesOnce() {
        assertThat(timesSeen(ScrollPosition.keyset())).containsExactly(1);
    }

    @Test
    void byOffsetSomeAreMissedAndSomeRepeated() {
        assertThat(timesSeen(ScrollPosition.offset())).contains(0, 1, 2);
    }

    private Set<Integer> timesSeen(ScrollPosition start) {
        Tickets tickets = KayRepositories.create(kit.system(), Tickets.class);
        while (alive.size() < ROWS) {
            open();
        }
        kit.run();
        steady.addAll(alive);
        Map<Id<Ticket>, Integer> seen = new HashMap<>();
        ScrollPosition position = start;
        for (int windows = 0; windows < ROWS / 100; windows++) {
            Window<Id<Ticket>> window = tickets.findAll(position, Sort.by("rank").descending(), Limit.of(250));
            window.forEach(id -> seen.merge(id, 1, Integer::sum));
            if (window.isLast()) {
                break;
            }
            position = window.positionAt(window.size() - 1);
            if (windows % 5 == 0) {
                drop(window.getContent().getLast());
            }
            change();
        }
        assertThat(steady).hasSizeBetween(ROWS / 2, ROWS - 1000);
        return new HashSet<>(steady.stream().map(id -> seen.getOrDefault(id, 0)).toList());
    }

    /** What is sent is still under way when the next window is read. */
    private void change() {
        for (int i = 0; i < 20; i++) {
            open();
            drop(any());
            Id<Ticket> moved = any();
            steady.remove(moved);
            kit.send(moved, new Ticket.Rank(random.nextInt(RANKS)));
            kit.send(any(), new Ticket.Close());
        }
    }

    private void open() {
        alive.add(kit.machine(random.nextInt(3)).spawn(new Ticket.Open(0, "ann", random.nextInt(RANKS))));
    }

    private void drop(Id<Ticket> ticket) {
        steady.remove(ticket);
        if (alive.remove(ticket)) {
            kit.send(ticket, new Ticket.Drop());
        }
    }

    private Id<Ticket> any() {
        return alive.get(random.nextInt(alive.size()));
    }
}
