package com.example.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.withSettings;

import java.util.List;
import java.util.stream.Stream;

import com.example.window.Tickets.Ranked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.data.domain.KeysetScrollPosition;
import org.springframework.data.domain.ScrollPosition;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.fixtures.Slow;
import io.kay.index.Explanation;
import io.kay.query.QuerySource;
import io.kay.query.QuerySource.Provider;
import io.kay.query.QuerySource.Scope;
import io.kay.repository.KayRepositories;
import io.kay.test.ActorTestKit;

/** A window does not tell how it was read, so the engine explains each scope that the repository has given it. */
@Slow
class IndexedWindowsTests {

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Ticket.class).machines(2).inOrder();
    private final Actors<Ticket> actors = kit.system().actors(Ticket.class);
    private final QuerySource engine = ((Provider) actors).querySource();
    private final QuerySource watched = mock(QuerySource.class, delegatesTo(engine));

    @Test
    void eachWindowReadsOnlyWhatTheIndexFinds() {
        for (int i = 0; i < 1000; i++) {
            kit.machine(i % 2).spawn(new Ticket.Open(i, "owner " + i % 125, i));
        }
        kit.run();
        Tickets tickets = watchedTickets();

        KeysetScrollPosition third = (KeysetScrollPosition) tickets
                .findTop3ByOwnerOrderByRankDesc("owner 0", ScrollPosition.keyset())
                .positionAt(2);

        assertThat(tickets.findTop3ByOwnerOrderByRankDesc("owner 0", third).map(Ranked::number))
                .containsExactly(500, 375, 250);
        assertThat(tickets.findTop3ByOwnerOrderByRankDesc("owner 0", third.backward()).map(Ranked::number))
                .containsExactly(875, 750);
        assertThat(explanations()).hasSize(3).containsOnly(new Explanation(true, 8, 8));
    }

    private Tickets watchedTickets() {
        Actors<?> provider =
                mock(Actors.class, withSettings().extraInterfaces(Provider.class).defaultAnswer(delegatesTo(actors)));
        doReturn(watched).when((Provider) provider).querySource();
        ActorSystem system = mock(ActorSystem.class);
        doReturn(provider).when(system).actors(Ticket.class);
        return KayRepositories.create(system, Tickets.class);
    }

    private List<Explanation> explanations() {
        return mockingDetails(watched).getInvocations()
                .stream()
                .flatMap(call -> Stream.of(call.getArguments()))
                .filter(Scope.class::isInstance)
                .map(scope -> engine.explain((Scope) scope).join())
                .toList();
    }
}
