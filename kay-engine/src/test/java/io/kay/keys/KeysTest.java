package io.kay.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.keys.Device.Install;
import io.kay.keys.Device.Reading;
import io.kay.keys.Device.Sum;

class KeysTest {

    static final Semaphore HELD = new Semaphore(0);

    private Engine system = builder().start();
    private Actors<Device> devices = system.actors(Device.class);

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().workers(2).partitions(4).actorType(Device.class);
    }

    private void restartWithPanics() {
        system.close();
        system = builder().failurePolicy(FailurePolicy.PANIC).start();
        devices = system.actors(Device.class);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void allWhoAskForAKeyAtTheSameTimeGetTheSameId() {
        List<CompletableFuture<Id<Device>>> ids = IntStream.range(0, 100)
                .parallel()
                .mapToObj(i -> devices.findOrSpawn(new Install("SN-" + i % 5, i)))
                .toList();

        assertThat(ids.stream().map(CompletableFuture::join).distinct()).hasSize(5);
        assertThat(system.collect(devices.all(), new Device.Serial(), Collectors.toSet()).join())
                .containsExactlyInAnyOrder("SN-0", "SN-1", "SN-2", "SN-3", "SN-4");
    }

    @Test
    void anInstanceIsFoundUntilItDies() {
        Id<Device> id = devices.findOrSpawn(new Install("SN-1", 1)).join();
        assertThat(devices.find("SN-1").join()).contains(id);
        assertThat(devices.find("SN-2").join()).isEmpty();

        system.send(devices.key("SN-1"), new Device.Scrap());

        await().untilAsserted(() -> assertThat(devices.find("SN-1").join()).isEmpty());
        Id<Device> next = devices.findOrSpawn(new Install("SN-1", 1)).join();
        assertThat(next).isNotEqualTo(id);
        assertThat(system.ask(next, new Sum()).join()).isZero();
    }

    @Test
    void messagesByKeyAndByIdStayInOrder() {
        var _ = devices.findOrSpawn(new Install("SN-1", 1));
        system.send(devices.key("SN-1"), new Reading(5));
        Id<Device> id = devices.find("SN-1").join().orElseThrow();
        system.send(id, new Reading(3));

        assertThat(system.ask(devices.key("SN-1"), new Sum()).join()).isEqualTo(8);
    }

    @Test
    void aMessageMayBringItsRecipientToLife() {
        for (int i = 0; i < 3; i++) {
            system.send(new Install("SN-1", 1), new Reading(2));
        }

        assertThat(system.ask(devices.key("SN-1"), new Sum()).join()).isEqualTo(6);
        assertThat(devices.count()).isEqualTo(1);
    }

    @Test
    void handlersSendAndSpawnByKey() {
        Id<Device> first = devices.findOrSpawn(new Install("SN-1", 1)).join();
        system.send(first, new Device.Forward("SN-2", 10));
        system.send(first, new Device.Introduce("SN-2", 1));
        system.send(first, new Device.Introduce("SN-3", 7));

        await().ignoreException(CompletionException.class).untilAsserted(() -> {
            assertThat(system.ask(devices.key("SN-2"), new Sum()).join()).isEqualTo(21);
            assertThat(system.ask(devices.key("SN-3"), new Sum()).join()).isEqualTo(7);
        });
    }

    @Test
    void aTakenKeyIsToldWithItsOwner() {
        Id<Device> id = devices.trySpawn(new Install("SN-1", 1)).join();

        assertThatThrownBy(() -> devices.trySpawn(new Device.Copy(1, "SN-1")).join())
                .hasCauseInstanceOf(KeyTakenException.class)
                .hasMessageContaining("The key belongs to Device " + id)
                .satisfies(thrown -> assertThat(((KeyTakenException) thrown.getCause()).owner()).isEqualTo(id));
    }

    @Test
    void aRefusedBirthLeavesTheKeyFree() {
        assertThatThrownBy(() -> devices.findOrSpawn(new Install("SN-1", -1)).join())
                .hasCauseInstanceOf(RefusedException.class)
                .hasMessageContaining("SN-1 has a negative limit");

        assertThat(devices.find("SN-1").join()).isEmpty();
        assertThat(devices.trySpawn(new Install("SN-1", 1))).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void nobodyHasTheKey() {
        assertThatThrownBy(() -> system.ask(devices.key("SN-9"), new Sum()).join())
                .hasCauseInstanceOf(NoSuchInstanceException.class)
                .hasMessageContaining("No Device has the key, so nobody answers Sum");
    }

    @Test
    void aWrongKeyIsNamed() {
        assertThatThrownBy(() -> devices.find(7)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("The key of Device is of type String, but the given one is of type Integer");
        assertThatThrownBy(() -> system.send(new KeyAddress<>(Device.class, "x".repeat(5000)), new Reading(1)))
                .hasMessageContaining("A key of Device would take 5001 bytes; at most 4096 are possible");
    }

    @Test
    void aBirthThatPanickedGetsItsKeyWhenItIsRepeated() {
        restartWithPanics();
        Device.FAILURES.clear();
        var birth = devices.findOrSpawn(new Device.Unstable("SN-1", 2));
        assertThatThrownBy(birth::join).hasCauseInstanceOf(PanickedException.class);
        system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();

        await().untilAsserted(() -> assertThat(system.panics()).isEmpty());
        assertThat(system.ask(devices.key("SN-1"), new Device.Serial()).join()).isEqualTo("SN-1");
        system.send(devices.key("SN-1"), new Device.Scrap());
        await().untilAsserted(() -> assertThat(devices.find("SN-1").join()).isEmpty());
    }

    @Test
    void aQuestionByKeyThatTimesOutNamesTheHandlerThatHoldsItUp() {
        var _ = devices.findOrSpawn(new Install("SN-1", 1)).join();
        system.send(devices.key("SN-1"), new Device.Hold());
        await().until(HELD::hasQueuedThreads);

        assertThatThrownBy(() -> system.ask(devices.key("SN-1"), new Sum(), Duration.ofMillis(50)).join())
                .hasMessageContaining("Device was asked by its key; partition ")
                .hasMessageContaining("Device.hold");
        HELD.release();
    }

    @Test
    void anInstanceIsFoundWhileAPanicPausesIt() {
        restartWithPanics();
        Id<Device> id = devices.findOrSpawn(new Install("SN-1", 1)).join();
        system.send(devices.key("SN-1"), new Device.Break());

        assertThatThrownBy(() -> system.ask(devices.key("SN-1"), new Sum()).join())
                .hasCauseInstanceOf(PanickedException.class);
        assertThat(devices.find("SN-1").join()).contains(id);
        assertThat(system.panics()).singleElement()
                .satisfies(panic -> assertThat(panic.id().bits()).isEqualTo(id.bits()));

        system.send(devices.key("SN-1"), new Reading(4));
        system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();
        assertThat(system.ask(devices.key("SN-1"), new Sum()).join()).isEqualTo(4);
        assertThat(system.panics()).isEmpty();
        assertThat(Optional.of(id)).isEqualTo(devices.find("SN-1").join());
    }
}
