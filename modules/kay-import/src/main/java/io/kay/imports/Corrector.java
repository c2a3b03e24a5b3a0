package io.kay.imports;

import java.lang.IllegalArgumentException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.ApplicationEventPublisher;

import io.kay.ActorSystem;
import io.kay.imports.read.CallReader;
import io.kay.imports.read.Shown;
import io.kay.spring.boot.actuate.repair.CorrectionBegins;
import io.kay.spring.boot.actuate.upload.Importer;

/** Turns requests to the endpoint into corrections. */
record Corrector(Supplier<ActorSystem> system, List<CorrectingHandler> handlers, ApplicationEventPublisher events,
        Importer.Settings settings)
        implements Importer {

    private static final List<String> NAMES =
            Stream.concat(Stream.of("handler", "reason", "key", "id", "where", "value", "seen", "atMost"),
                    RequestOptions.NAMES.stream().filter(name -> !name.equals("birth"))).toList();
    private static final int NAME_CHARS = 100;
    private static final int REASON_CHARS = 500;

    Corrector {
        Set<String> names = new HashSet<>();
        for (CorrectingHandler handler : handlers) {
            if (!names.add(handler.actors().name() + "." + handler.name())) {
                throw new FailureAnalyzedException(
                        handler.actors().name() + " has two corrections named " + handler.name() + ".",
                        "Rename one of the methods.");
            }
        }
    }

    @Override
    public Importer.Kind kind() {
        return Importer.Kind.CORRECTION;
    }

    @Override
    public List<CorrectingHandler.Form> offers() {
        return handlers.stream()
                .sorted(Comparator.comparing(CorrectingHandler::name))
                .map(CorrectingHandler::form)
                .toList();
    }

    @Override
    public List<String> parameters() {
        return NAMES;
    }

    @Override
    public Importer.Job prepare(Importer.Request request) {
        RequestOptions options = new RequestOptions(request.parameters());
        CorrectingHandler handler = choose(request.type(), Objects.toString(options.text("handler"), ""));
        if (request.instance().isPresent() && request.search().isPresent()) {
            throw new IllegalArgumentException("Both an instance and where are given; leave one of them out");
        }
        CorrectionBegins begins =
                new CorrectionBegins(CorrectionBegins.PREFIX + line(options, "name", NAME_CHARS), request.user(),
                        line(options, "reason", REASON_CHARS));
        CallReader reader = handler.reader(begins.requestId(), options.reading());
        for (String value : options.all("value")) {
            String[] parts = value.split("=", 2);
            if (parts.length < 2) {
                throw RequestOptions.wrong("value", value, "a parameter and its value, as in value=cents=500");
            }
            reader.give(parts[0], parts[1]);
        }
        return new CorrectionRun(system.get(), handler, request, reader,
                new CorrectionLog(system.get(), handler, begins, events));
    }

    @Override
    public List<CorrectionLog.Entry> past(BinaryOperator<String> mask) {
        return CorrectionLog.latest(system.get()).stream().map(entry -> entry.masked(mask)).toList();
    }

    private CorrectingHandler choose(String type, String name) {
        List<CorrectingHandler> ofType = handlers.stream().filter(one -> one.actors().name().equals(type)).toList();
        return ofType.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> RequestOptions.wrong("handler", name, "a method of " + type + " with @Correction: "
                        + ofType.stream().map(CorrectingHandler::name).toList()));
    }

    private static String line(RequestOptions options, String name, int mostChars) {
        String text = Objects.toString(options.text(name), "").strip();
        if (text.isEmpty() || !Shown.text(text, mostChars).equals(text)) {
            throw RequestOptions.wrong(name, text, "1 to " + mostChars + " visible characters");
        }
        return text;
    }
}
