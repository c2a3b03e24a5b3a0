package io.kay.imports;

import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.imports.read.ExpectedColumn;
import io.kay.internal.guard.StoredName;
import io.kay.spring.boot.actuate.upload.Importer;

/** Runs the imports that are posted to the endpoint. Any thread. */
record EndpointImporter(Imports imports, Settings settings) implements Importer {

    /** A birth with its columns, or with the {@code problem} that keeps it from having any. */
    record Birth(String type, String birth, boolean keyed, List<ExpectedColumn> columns, @Nullable String problem) {}

    @Override
    public List<Birth> offers() {
        return imports.birthTypes()
                .all()
                .stream()
                .map(this::describe)
                .sorted(Comparator.comparing(Birth::type).thenComparing(Birth::birth))
                .toList();
    }

    private Birth describe(BirthType birth) {
        try {
            return new Birth(birth.actorType(), nameOf(birth), birth.isKeyed(), ExpectedColumn.of(birth.record()),
                    null);
        } catch (IllegalArgumentException e) {
            return new Birth(birth.actorType(), nameOf(birth), birth.isKeyed(), List.of(), e.getMessage());
        }
    }

    private List<BirthType> birthsOf(String type) {
        return imports.birthTypes().all().stream().filter(birth -> birth.actorType().equals(type)).toList();
    }

    /** The simple name, unless another birth of the type has it too. */
    private String nameOf(BirthType birth) {
        String simple = birth.record().getSimpleName();
        return birthsOf(birth.actorType()).stream().filter(one -> one.record().getSimpleName().equals(simple)).count()
                > 1
                        ? StoredName.of(birth.record())
                        : simple;
    }

    @Override
    public List<String> parameters() {
        return RequestOptions.NAMES;
    }

    @Override
    public Importer.Kind kind() {
        return Importer.Kind.IMPORT;
    }

    @Override
    public Job prepare(Importer.Request request) {
        String type = request.type();
        RequestOptions options = new RequestOptions(request.parameters());
        BirthType birth = choose(type, options.text("birth"));
        return new Prepared(type + "." + nameOf(birth), options.flag("dryRun"),
                options.applyTo(imports.of(birth.record())));
    }

    private BirthType choose(String type, @Nullable String name) {
        List<BirthType> all = birthsOf(type);
        if (all.isEmpty()) {
            throw new IllegalArgumentException(
                    type + " has no birth that can be imported; the route imports lists those"
                            + " that can");
        }
        List<BirthType> named = all.stream().filter(birth -> name == null || nameOf(birth).equals(name)).toList();
        if (named.size() == 1) {
            return named.getFirst();
        }
        String names = all.stream().map(this::nameOf).sorted().collect(Collectors.joining(", ", "one of ", ""));
        throw name == null ? new IllegalArgumentException(type + " has several births; set birth to " + names)
                : RequestOptions.wrong("birth", name, names);
    }

    private record Prepared(String subject, boolean isDryRun, Import plan) implements Job {

        private static final int OK = 200;
        private static final int BAD_REQUEST = 400;
        private static final int CONFLICT = 409;
        private static final int TOO_LARGE = 413;
        private static final int UNPROCESSABLE = 422;
        private static final int UNAVAILABLE = 503;

        /** Any problem makes it 422, so a script that only looks at the status misses no lost row. */
        @Override
        public Ending run(InputStream file, long size, Consumer<Object> progress) {
            try {
                ImportResult result = plan.onProgress(progress).from(file, size);
                return new Ending(result.problemCount() == 0 ? OK : UNPROCESSABLE, result.summary(), result.summary(),
                        result);
            } catch (ImportException e) {
                return new Ending(switch (e.reason()) {
                    case TOO_LARGE -> TOO_LARGE;
                    case CONFLICT -> CONFLICT;
                    case PROBLEMS -> UNPROCESSABLE;
                    case UNREADABLE, STOPPED -> UNAVAILABLE; // the temporary file is the server's
                }, String.valueOf(e.getMessage()), "Reason: " + e.reason(), null);
            } catch (IllegalArgumentException e) { // an option that does not fit the birth
                return new Ending(BAD_REQUEST, String.valueOf(e.getMessage()), "An option is wrong", null);
            }
        }
    }
}
