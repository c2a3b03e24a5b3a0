package io.kay.benchmarks;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.kay.benchmarks.ask.AskTable;
import io.kay.benchmarks.ask.FarAskTable;
import io.kay.benchmarks.broadcast.BroadcastTable;
import io.kay.benchmarks.browser.BrowserTable;
import io.kay.benchmarks.collections.CollectionTable;
import io.kay.benchmarks.commits.CommitTable;
import io.kay.benchmarks.compile.CompileTable;
import io.kay.benchmarks.events.EventTable;
import io.kay.benchmarks.handlers.HandlerTable;
import io.kay.benchmarks.harness.Forks;
import io.kay.benchmarks.harness.Report;
import io.kay.benchmarks.harness.Table;
import io.kay.benchmarks.history.HistoryCost;
import io.kay.benchmarks.imports.ImportTable;
import io.kay.benchmarks.jpa.JpaTable;
import io.kay.benchmarks.link.LinkTable;
import io.kay.benchmarks.lookups.LookupTable;
import io.kay.benchmarks.memory.MemoryTable;
import io.kay.benchmarks.migrations.MigrationRate;
import io.kay.benchmarks.ordinary.OrdinaryTable;
import io.kay.benchmarks.plain.BesideTable;
import io.kay.benchmarks.plain.LineTable;
import io.kay.benchmarks.plain.SendTable;
import io.kay.benchmarks.rollout.RolloutTable;
import io.kay.benchmarks.savina.SavinaTable;
import io.kay.benchmarks.scale.ScaleTable;
import io.kay.benchmarks.simulations.SimulationTable;
import io.kay.benchmarks.stores.PodTable;
import io.kay.benchmarks.stores.TakeoverTable;
import io.kay.benchmarks.stores.TransferTable;
import io.kay.benchmarks.subscriptions.SubscriptionTable;
import io.kay.benchmarks.transactions.SumTable;
import io.kay.benchmarks.transactions.TransactionTable;
import io.kay.benchmarks.viewers.ViewerTable;

/** Measures the table that is named, and prints it. */
public final class Benchmarks {

    /** Takes the arguments after a table's name, and returns the table as Markdown. */
    private interface Measurement {

        String measure(List<String> arguments) throws Exception;
    }

    private Benchmarks() {}

    /** The tables that start a JVM for each side of each case. */
    static List<Table> forked() {
        return List.of(AskTable.table(), BesideTable.table(), BroadcastTable.table(), BrowserTable.table(),
                BrowserTable.asks(), CommitTable.table(),
                CompileTable.table(), FarAskTable.table(), HandlerTable.table(), LineTable.table(), LinkTable.table(),
                MemoryTable.table(), RolloutTable.table(), SavinaTable.table(), ScaleTable.table(),
                SendTable.table(), TakeoverTable.table(), TransferTable.table());
    }

    /** All tables by their names. Those that are not forked need long to warm up, so their sides keep their processes. */
    private static Map<String, Measurement> all() {
        Map<String, Measurement> all = new TreeMap<>(Map.of("collections", CollectionTable::measure,
                "events", EventTable::measure, "history", HistoryCost::measure, "imports", ImportTable::measure,
                "jpa", JpaTable::measure, "lookups", LookupTable::measure, "migrations", MigrationRate::measure,
                "pods", PodTable::measure, "subscriptions", SubscriptionTable::measure,
                "transactions", TransactionTable::measure));
        all.put("ordinary", OrdinaryTable::measure);
        all.put("simulations", SimulationTable::measure);
        all.put("sums", SumTable::measure);
        all.put("viewers", ViewerTable::measure);
        for (Table table : forked()) {
            all.put(table.name(), arguments -> Report.of(new Forks(Benchmarks.class), table, arguments));
        }
        return all;
    }

    public static void main(String[] arguments) throws Exception {
        String name = arguments.length == 0 ? "" : arguments[0];
        List<String> rest = List.of(arguments).stream().skip(1).toList();
        if (name.equals("--fork")) {
            Forks.child(forked(), rest);
            System.exit(0); // whatever threads a peer has left
        }
        try {
            Measurement measurement = all().get(name);
            if (measurement == null) {
                throw new IllegalArgumentException(
                        "There is no table '" + name + "'. Name one of " + all().keySet() + ", or results");
            }
            System.out.println(measurement.measure(rest));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }
}
