package io.kay.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.inspect.QueueView.Kind;
import io.kay.inspect.QueueView.QueuedMessage;
import io.kay.keys.Device.Install;
import io.kay.keys.Device.Reading;

class KeyedQueueTest {

    @Test
    void aQueueShowsTheKeyThatNamesARecipient() {
        try (Engine system = new ActorSystemBuilder()
                .failurePolicy(FailurePolicy.PANIC)
                .workers(1)
                .partitions(1)
                .actorType(Device.class)
                .start()) {
            Id<Device> device = system.actors(Device.class).findOrSpawn(new Install("SN-1", 1)).join();
            system.send(device, new Device.Break());
            await().until(system::isPanicked);

            system.send(system.actors(Device.class).key("SN-7"), new Reading(1));
            system.send(device, new Reading(2));

            assertThat(system.inspector().queues("Device", 0, 10).join().user().first()).containsExactly(
                    new QueuedMessage(Kind.MESSAGE, Reading.class.getName(), Id.none(), "SN-7", new Reading(1), null),
                    new QueuedMessage(Kind.MESSAGE, Reading.class.getName(), device, new Reading(2)));
        }
    }
}
