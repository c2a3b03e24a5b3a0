package io.kay.internal.transaction.run;

import java.util.List;
import java.util.stream.Stream;

import io.kay.internal.door.Ingress;
import io.kay.internal.reply.Results;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.key.GeneratedKeys;
import io.kay.internal.transaction.lambda.LambdaTransactions;
import io.kay.internal.transaction.migration.DomainMigrations;
import io.kay.internal.transaction.rule.Duplicates;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/** All that transactions add to one domain. Making it attaches them to the partitions. Any thread. */
public final class TransactionParts {

    public final DomainTransactions domain;
    public final DomainMigrations migrations;
    public final LambdaTransactions lambdas;
    private final Partitions partitions;
    private final List<PartitionTransactions> byLane;

    public TransactionParts(DomainTransactions domain, GeneratedKeys keys, Partitions partitions, Results results,
            Ingress ingress) {
        this.domain = domain;
        this.partitions = partitions;
        this.migrations = new DomainMigrations(partitions.registry(), domain.calls, domain.options.inCluster());
        this.byLane =
                partitions.parts().stream().map(parts -> new PartitionTransactions(parts, domain, migrations)).toList();
        this.lambdas = new LambdaTransactions(domain, keys, mailbox -> byLane.get(mailbox.lane()).lambdas, results,
                partitions.timers(), ingress);
        partitions.all().forEach(partition -> partition.turn().attach(of(partition)));
    }

    public PartitionTransactions of(Partition partition) {
        return byLane.get(partition.mailbox().lane());
    }

    /** What a dry run says of the fields that have become unique. */
    public Stream<String> duplicates() {
        return partitions.registry()
                .types()
                .stream()
                .map(partitions::of)
                .flatMap(ofType -> Duplicates
                        .report(ofType.stream().flatMap(partition -> of(partition).unclaimed().stream()),
                                ofType.stream().map(Partition::store).toList())
                        .stream());
    }
}
