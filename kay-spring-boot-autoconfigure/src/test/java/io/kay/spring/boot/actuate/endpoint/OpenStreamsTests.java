package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.Id;

class OpenStreamsTests {

    private final OpenStreams streams = new OpenStreams(() -> true);

    private static StreamedAnswer.Body failingLater() {
        AtomicBoolean begun = new AtomicBoolean();
        return () -> {
            if (begun.getAndSet(true)) {
                throw KayEndpointException.unavailable("Domain 1 is \"gone\"");
            }
            return new byte[0];
        };
    }

    @Test
    void aFailedExportEndsWithAnOpenQuoteAndThenBreaks() {
        var body = streams.export("Car", ExportFormat.CSV, failingLater()).body();

        assertThat(body.next()).isEmpty();
        assertThat(body.next()).asString().startsWith("\"This export is incomplete: Domain 1").containsOnlyOnce("\"");
        assertThatThrownBy(body::next).hasMessageContaining("incomplete");
    }

    @Test
    void aFailedStreamEndsWithItsProblem() {
        var body = streams.events(failingLater()).body();

        assertThat(body.next()).asString().isEqualTo(":\n\n");
        assertThat(body.next()).asString().startsWith("event: problem\ndata: {\"status\":503");
        assertThat(body.next()).isNull();
    }

    @Test
    void aStreamTooManyIsRefusedUntilOneEnds() {
        var open = Stream.generate(() -> streams.events(failingLater())).limit(OpenStreams.MAX).toList();

        assertThatThrownBy(() -> streams.events(failingLater())).hasMessageContaining("64 streams");
        open.getFirst().body().close();
        open.getFirst().body().close();
        assertThat(streams.count()).isEqualTo(OpenStreams.MAX - 1);
    }

    @Test
    void halfACharacterDoesNotEndAnExportAsJson() {
        byte[] line = ExportFormat.JSON_LINES.line(Id.none(), List.of("id"), List.of("\ud83dx\ude00"));

        assertThat(Json.MAPPER.readTree(line).get("id").asString()).isEqualTo("\ud83dx\ude00");
    }
}
