package org.example.looking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Window;

import io.kay.Actors;
import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Slow;
import io.kay.repository.KayRepository;
import io.kay.spring.boot.test.KayTest;
import io.kay.transaction.Unique;
import io.kay.value.GeneratedKey;

/** Where the key is called {@code id}, that name means the key. */
@KayTest
@Slow
class KeyCalledIdTests {

    public abstract static class Entity {
        @Key @GeneratedKey protected Long id;
    }

    @ActorType
    public static class Visit extends Entity {
        private final String prefix;
        @Unique private String code;

        Visit() {
            this("unused");
            id = System.nanoTime();
        }

        @Autowired
        Visit(@Value("V") String prefix) { this.prefix = prefix; }

        @Spawn
        public void book() { code = prefix + id; }
    }

    @ActorType
    public static class Bed {
        public record Place(int room, int number) {}

        @Key private Place id;
        private Id<Visit> visit = Id.none();

        public void give(Id<Visit> to) { visit = to; }
    }

    record Shown(Long id, String code) {}

    record ShownBed(Bed.Place id, Shown visit) {}

    interface Visits extends KayRepository<Visit, Long> {
        Optional<Shown> findByCode(String code);

        List<Shown> findByIdIn(List<Long> ids);

        List<Shown> findAllById(Iterable<Long> ids);

        List<Shown> findByIdGreaterThanAndCode(long id, String code);

        Window<Shown> findFirst1ByOrderByIdDesc(ScrollPosition position);
    }

    interface Beds extends KayRepository<Bed, Bed.Place> {
        List<ShownBed> findByIdRoom(int room);

        Window<ShownBed> findFirst1ByOrderByIdRoom(ScrollPosition position);
    }

    @Autowired private Actors<Visit> actors;
    @Autowired private Visits visits;
    private Shown first;
    private Shown second;

    @BeforeEach
    void bookTwo() {
        first = book();
        second = book();
    }

    private Shown book() {
        long id = actors.create(Long.class, Visit::book);
        return new Shown(id, "V" + id);
    }

    @Test
    void repositoriesFindAndOrderByIt() {
        assertThat(visits.findById(first.id, Shown.class)).contains(first);
        assertThat(visits.existsById(second.id)).isTrue();
        assertThat(visits.findByIdIn(List.of(second.id))).containsExactly(second);
        assertThat(visits.findAllById(List.of(second.id))).containsExactly(second);
        Window<Shown> newest = visits.findFirst1ByOrderByIdDesc(ScrollPosition.keyset());
        assertThat(newest).containsExactly(second);
        assertThat(visits.findFirst1ByOrderByIdDesc(newest.positionAt(0))).containsExactly(first);
    }

    @Test
    void aUniqueValueFindsItsOwner() {
        assertThat(visits.findByCode(first.code)).contains(first);
        assertThat(visits.findByIdGreaterThanAndCode(first.id, second.code)).containsExactly(second);
    }

    @Test
    void itMayBeARecord(@Autowired Actors<Bed> all, @Autowired Beds beds) {
        ShownBed bed = new ShownBed(new Bed.Place(1, 2), first);
        all.of(bed.id).give(actors.find(first.id).join().orElseThrow());

        assertThat(beds.findById(bed.id, ShownBed.class)).contains(bed);
        assertThat(beds.findByIdRoom(1)).containsExactly(bed);
        Window<ShownBed> window = beds.findFirst1ByOrderByIdRoom(ScrollPosition.keyset());
        assertThat(beds.findFirst1ByOrderByIdRoom(window.positionAt(0))).isEmpty();
    }
}
