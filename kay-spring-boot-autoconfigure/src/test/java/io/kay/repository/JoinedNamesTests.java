package io.kay.repository;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

/** The name of a method that would need a join is not called a misspelling. */
class JoinedNamesTests {

    @ActorType
    @SuppressWarnings("UnusedVariable") // queries name the fields
    static class Clerk {
        @Key private String login;
        private String town = "";
        private KeyAddress<Clerk> chief = new KeyAddress<>(Clerk.class, "");
        private List<Id<Clerk>> helpers;

        public void move(String town) { this.town = town; }
    }

    record Login(String login) {}

    interface ByChief extends KayRepository<Clerk, String> {
        List<Login> findByChief_Town(String town);
    }

    interface InOrderOfChief extends KayRepository<Clerk, String> {
        List<Login> findByTownOrderByChiefLoginDesc(String town);
    }

    interface ByHelper extends KayRepository<Clerk, String> {
        List<Login> findByHelpersTown(String town);
    }

    interface WithoutAnd extends KayRepository<Clerk, String> {
        List<Login> findByLoginTown(String login, String town);
    }

    @AutoClose private final Engine system = new ActorSystemBuilder().actorType(Clerk.class).workers(1).start();

    @Test
    void aFieldOfAnotherInstanceIsRefusedWithTheWayOut() {
        assertThatThrownBy(() -> KayRepositories.create(system, ByChief.class))
                .hasMessageContainingAll("cannot follow Clerk.chief to 'town'", "copy");
        assertThatThrownBy(() -> KayRepositories.create(system, InOrderOfChief.class))
                .hasMessageContaining("cannot follow Clerk.chief to 'login'");
        assertThatThrownBy(() -> KayRepositories.create(system, ByHelper.class))
                .hasMessageContaining("cannot follow Clerk.helpers to 'town'");
    }

    @Test
    void aFieldThatExistsIsNeverSaidToBeMissing() {
        assertThatThrownBy(() -> KayRepositories.create(system, WithoutAnd.class))
                .hasMessageContaining("Clerk has no field 'loginTown'");
    }
}
