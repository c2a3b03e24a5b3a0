package com.example.listeners;

import static com.example.listeners.Shop.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import com.example.listeners.Till.Closed;
import com.example.listeners.Till.Ending;
import com.example.listeners.Till.Event;
import com.example.listeners.Till.Sold;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.RefusedException;
import io.kay.events.EventId;
import io.kay.events.KayListener;
import io.kay.events.runtime.Operated.Failure;
import io.kay.events.runtime.Operated.Repair;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;

/** Listeners without a transaction, on a directory. */
@Slow
class ListenerTests {

    record Call(Event event, EventId id) {}

    abstract static class Recorder {

        final Queue<Call> tried = new ConcurrentLinkedQueue<>();
        final Queue<Call> taken = new ConcurrentLinkedQueue<>();
        volatile Predicate<Event> fails = _ -> false;

        void take(List<? extends Event> events, List<EventId> ids) {
            List<Call> calls =
                    IntStream.range(0, ids.size()).mapToObj(i -> new Call(events.get(i), ids.get(i))).toList();
            tried.addAll(calls);
            if (events.stream().anyMatch(fails)) {
                throw new AssertionError("No paper");
            }
            taken.addAll(calls);
        }

        List<Integer> versions(String till) {
            return taken.stream()
                    .map(Call::event)
                    .filter(event -> event.till().equals(till))
                    .map(Event::version)
                    .toList();
        }
    }

    static class Mail extends Recorder {

        @KayListener("mail")
        void on(Sold sold, EventId id) {
            take(List.of(sold), List.of(id));
        }
    }

    static class Feed extends Recorder {

        final Queue<Integer> sizes = new ConcurrentLinkedQueue<>();

        @KayListener("feed")
        void on(List<Event> events, List<EventId> ids) {
            take(events, ids);
            sizes.add(events.size());
        }
    }

    @TempDir Path directory;

    private final Mail mail = new Mail();
    private final Feed feed = new Feed();

    private ApplicationContextRunner both() {
        return Shop.in(directory).withBean(Mail.class, () -> mail).withBean(Feed.class, () -> feed);
    }

    @Test
    void eachListenerGetsTheEventsOfAnInstanceInOrderAndUnderTheSameIds() {
        both().run(context -> {
            Shop shop = new Shop(context);
            for (int round = 0; round < 3; round++) {
                for (int till = 0; till < 8; till++) {
                    shop.sell("till " + till, till == 0 ? 1200 : 10);
                }
            }
            shop.awaitAllDelivered();
            for (int till = 0; till < 8; till++) {
                assertThat(mail.versions("till " + till)).isEqualTo(upTo(till == 0 ? 3600 : 30));
                assertThat(feed.versions("till " + till)).isEqualTo(upTo(till == 0 ? 3600 : 30));
            }
            assertThat(Set.copyOf(mail.taken)).isEqualTo(Set.copyOf(feed.taken));
            assertThat(mail.taken.stream().map(Call::id).distinct().count()).isEqualTo(mail.taken.size());
            assertThat(feed.sizes).contains(1000).allMatch(size -> size <= 1000);
        });
    }

    @Test
    void aListenerOfAnInterfaceGetsAllItsRecordsAndOneOfARecordOnlyThat() {
        both().run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", 1);
            shop.close("a");
            shop.sell("a", 1);
            shop.awaitAllDelivered();
            assertThat(feed.taken).extracting(Call::event)
                    .containsExactly(new Sold("a", 1), new Closed("a", 2), new Sold("a", 3));
            assertThat(mail.versions("a")).containsExactly(1, 3);
        });
    }

    @Test
    void aHandlerThatRefusesOrThrowsPublishesNothing() {
        both().run(context -> {
            Shop shop = new Shop(context);
            assertThatThrownBy(() -> shop.sell("a", 5, Ending.REFUSE)).hasCauseInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> shop.sell("a", 5, Ending.THROW)).hasCauseInstanceOf(HandlerFailedException.class);
            shop.sell("a", 2);
            shop.awaitAllDelivered();
            assertThat(mail.versions("a")).containsExactly(1, 2);
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aLaneStaysAtTheEventThatFailsWhileOtherLanesAndListenersGoOn(CapturedOutput output) {
        mail.fails = new Sold("a", 3)::equals;
        both().run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", 5);
            Failure failure = shop.awaitFailure("mail");
            assertThat(failure.reason()).isEqualTo("java.lang.AssertionError: No paper");
            assertThat(failure.type()).isEqualTo(Sold.class.getName());
            IntStream.range(0, 12).forEach(till -> shop.sell("till " + till, 1));
            shop.awaitDelivered("feed");
            await().until(() -> mail.taken.size() > 2 && shop.awaitFailure("mail").attempts() >= 3);
            assertThat(mail.versions("a")).containsExactly(1, 2);
            assertThat(mail.tried).filteredOn(call -> mail.fails.test(call.event()))
                    .hasSizeGreaterThanOrEqualTo(3)
                    .allMatch(call -> call.id().toString().equals(failure.id()));
            assertThat(output.getAll()).containsOnlyOnce("The listener \"mail\" has failed at the event")
                    .contains(failure.id(), "ListenerTests$Mail.on(");

            assertThat(shop.repair("mail", failure.id(), Repair.SKIP)).isTrue();
            shop.awaitAllDelivered();
            assertThat(mail.versions("a")).containsExactly(1, 2, 4, 5);
        });
    }

    @Test
    void aBatchThatFailsGoesOneByOneUpToTheBadEventAndLaterResumesInBatches() {
        feed.fails = new Sold("a", 10)::equals;
        both().run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", 50);
            Failure failure = shop.awaitFailure("feed");
            assertThat(feed.versions("a")).isEqualTo(upTo(9));
            feed.sizes.clear();
            feed.fails = _ -> false;
            shop.repair("feed", failure.id(), Repair.RETRY);
            shop.awaitAllDelivered();
            assertThat(feed.versions("a")).isEqualTo(upTo(50));
            assertThat(feed.sizes).containsExactly(1, 40);
        });
    }

    @Test
    void aListenerThatHangsHoldsUpNoOther() {
        CountDownLatch hanging = new CountDownLatch(1);
        mail.fails = _ -> {
            await().until(() -> hanging.getCount() == 0);
            return false;
        };
        both().run(context -> {
            Shop shop = new Shop(context);
            IntStream.range(0, 12).forEach(till -> shop.sell("till " + till, 3));
            shop.awaitDelivered("feed");
            assertThat(shop.backlog("mail").waiting()).isEqualTo(36);
            hanging.countDown();
            shop.awaitAllDelivered();
            assertThat(mail.taken).hasSize(36);
        });
    }

    @Test
    void lanesWithoutEventsWriteNothingEvenIfTheyAreLookedAt() {
        both().run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", 5);
            shop.awaitAllDelivered();
            Inspector inspector = context.getBean(Inspector.class);
            // The figure may lag behind the last delivery, so only some round must leave it as it is.
            await().pollInSameThread().until(() -> {
                long before = inspector.commits().orElseThrow().log().written();
                IntStream.range(0, 200).forEach(_ -> shop.backlog("mail"));
                return inspector.commits().orElseThrow().log().written() == before;
            });
        });
    }

    /** Leaves the events 2 to 1500 of the till "a" waiting for "mail", and returns the id of the first. */
    private String leaveABacklog() {
        mail.fails = new Sold("a", 2)::equals;
        both().run(context -> {
            new Shop(context).sell("a", 1500);
            new Shop(context).awaitFailure("mail");
            new Shop(context).awaitDelivered("feed");
        });
        mail.fails = _ -> false;
        return List.copyOf(mail.tried).getLast().id().toString();
    }

    @Test
    void waitingEventsOutlastAVersionWithoutTheirListenerAndKeepTheirIds() {
        String id = leaveABacklog();
        Shop.in(directory)
                .run(context -> await()
                        .until(() -> new Shop(context).awaitFailure("mail")
                                .reason()
                                .contains("has no listener \"mail\"")));
        both().run(context -> new Shop(context).awaitAllDelivered());
        assertThat(mail.versions("a")).isEqualTo(upTo(1500));
        assertThat(List.copyOf(mail.taken).get(1).id()).hasToString(id);
    }

    @Test
    void theEventsOfARemovedListenerCanBeSkipped() {
        leaveABacklog();
        Shop.in(directory).run(context -> {
            Shop shop = new Shop(context);
            assertThat(shop.backlog("mail").waiting()).isEqualTo(1499);
            assertThat(shop.repair("mail", "", Repair.SKIP_ALL)).isTrue();
            shop.awaitAllDelivered();
        });
        assertThat(mail.versions("a")).containsExactly(1);
    }

    static class ChangedMail {

        @KayListener("mail")
        void on(Closed closed) {}
    }

    @Test
    void anEventThatTheListenerCannotTakeAnyMoreWaitsWithItsReason() {
        leaveABacklog();
        Shop.in(directory).withBean(ChangedMail.class).run(context -> {
            Shop shop = new Shop(context);
            await().until(() -> shop.awaitFailure("mail").reason().contains("takes " + Closed.class.getName()));
            assertThat(shop.backlog("mail").waiting()).isEqualTo(1499);
        });
    }

    @Test
    void theSmallestMessageSizeLimitsNeitherBatchesNorReasons() {
        mail.fails = event -> {
            if (event.version() == 1500) {
                throw new IllegalStateException("€".repeat(5000));
            }
            return false;
        };
        both().withPropertyValues("kay.max-message-size=1KB").run(context -> {
            Shop shop = new Shop(context);
            shop.sell("a", 1500);
            assertThat(shop.awaitFailure("mail").reason()).contains("€€€");
            assertThat(mail.versions("a")).isEqualTo(upTo(1499));
        });
    }
}
