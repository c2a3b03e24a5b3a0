package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCallException.Reason;

class RemoteViewsTests {

    private static String problem(Reason reason, String message) {
        return ((ProblemDescriptor) RemoteViews
                .read(CompletableFuture.failedFuture(new DomainCallException(reason, message)))).detail();
    }

    @Test
    void aMachineThatOffersNoViewsIsToldToExposeTheEndpoint() {
        assertThat(problem(Reason.UNSUPPORTED, "b does not offer views"))
                .isEqualTo("b does not offer views. Each must expose the endpoint kay over HTTP");
        assertThat(problem(Reason.FAILED, "b did not answer")).isEqualTo("b did not answer");
    }
}
