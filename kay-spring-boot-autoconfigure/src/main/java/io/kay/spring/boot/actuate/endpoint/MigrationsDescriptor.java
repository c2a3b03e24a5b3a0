package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.internal.transaction.migration.MigrationProgress;

/** The online migrations of this version, in all domains together. Once they are finished, their methods may go. */
record MigrationsDescriptor(boolean finished, List<Migration> migrations) implements OperationResponseBody {

    /** As {@link MigrationProgress}. */
    record Migration(String type, int number, String method, String state, long remaining, long migrated, long failed,
            @Nullable String waitsFor, List<Failure> failures) {}

    record Failure(String id, String exception, @Nullable Object exceptionMessage) {}

    static MigrationsDescriptor of(InstanceOperations own, boolean show) {
        if (!(own.system() instanceof Engine engine)) {
            throw KayEndpointException.notFound("This actor system is not kay's engine, so its migrations are unknown");
        }
        List<MigrationProgress> all = own.waiting().await(engine.migrations());
        return new MigrationsDescriptor(all.stream().allMatch(one -> one.state() == MigrationProgress.State.FINISHED),
                all.stream().map(one -> describe(one, own.sanitizer(), show)).toList());
    }

    private static Migration describe(MigrationProgress one, StateSanitizer sanitizer, boolean show) {
        List<Failure> failures = one.failures()
                .stream()
                .map(failure -> new Failure(new Id<>(failure.id()).toString(), failure.exception(),
                        sanitizer.sanitize(one.type() + ".panic.exceptionMessage", failure.message(), show)))
                .toList();
        return new Migration(one.type(), one.number(), one.method(), one.state().name(), one.remaining(),
                one.migrated(), one.failed(), one.obstacle().isEmpty() ? null : one.obstacle(), failures);
    }
}
