package io.kay.events.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

import io.kay.ActorSystem;
import io.kay.events.runtime.EventsRuntime;
import io.kay.fixtures.Slow;

@Slow
class DeclarationsTests {

    @Test
    void aStartDoesNotWaitForADomainThatIsAwayAndDeclaresUntilItAnswers() {
        List<Schedule.Declare> asked = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> unanswered = new CompletableFuture<>();
        InvocationHandler system = (_, _, arguments) -> {
            asked.add((Schedule.Declare) arguments[1]);
            return switch (asked.size()) {
                case 1 -> unanswered;
                case 2 -> throw new IllegalStateException("Commits fail");
                default -> CompletableFuture.completedFuture(true);
            };
        };
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.setEnvironment(new MockEnvironment().withProperty("kay.commits.enabled", "true"));
            context.registerBean(ScheduleTests.Latest.class);
            context.refresh();
            context.getBeanFactory()
                    .registerSingleton("system", Proxy.newProxyInstance(getClass().getClassLoader(),
                            new Class<?>[] {ActorSystem.class}, system));
            EventsRuntime runtime = new EventsRuntime(context);
            Declarations declarations = new Declarations(
                    new ScheduleMethods(context.getBeanFactory(), context.getEnvironment(), runtime), runtime);

            declarations.start();
            unanswered.completeExceptionally(new IllegalStateException("The domain is away"));
            await().atMost(Duration.ofMinutes(1)).until(() -> asked.size() >= 3);
            declarations.stop();
        }
        assertThat(asked.subList(0, 3)).allMatch(Schedule.Declare::starting);
    }
}
