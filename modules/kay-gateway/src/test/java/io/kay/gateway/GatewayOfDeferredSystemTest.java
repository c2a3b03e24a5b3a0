package io.kay.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.Launcher;
import io.kay.internal.route.Fronts;
import io.kay.link.DomainIdentity;

class GatewayOfDeferredSystemTest {

    private static final Duration LONG = Duration.ofHours(1);

    private static final class NoAccess implements PageAccess {

        @Override
        public String name(Principal user) {
            return "nobody";
        }

        @Override
        public boolean hasAuthority(Principal user, String authority) {
            return false;
        }

        @Override
        public boolean maySend(Principal user, Class<?> message, Id<?> to) {
            return false;
        }
    }

    @Test
    void pagesJoinTheSystemThatReplacesThePreview() {
        Launcher front = new ActorSystemBuilder().guests(List.of())
                .domain(new DomainIdentity(Fronts.FIRST, 0, 0, Map.of()))
                .launcher();
        try (Engine real = new ActorSystemBuilder().workers(1).guests(List.of()).build();
                Engine deferred = front.standIn(front.buildFront(), () -> real, false)) {
            Gateway gateway = new Gateway(deferred.guests().orElseThrow(), new NoAccess(), new GatewaySettings(false,
                    false, 1, 1, 1, 1, 1 << 20, 1 << 20, 1, 1, 1, LONG, LONG, LONG, LONG, LONG), deferred);
            assertThat(gateway.host()).isNotSameAs(real.guests().orElseThrow());

            deferred.start();

            assertThat(gateway.host()).isSameAs(real.guests().orElseThrow());
            gateway.close();
        }
    }
}
