package io.kay.spring.boot.actuate.endpoint;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * What the path of a request to {@link KayEndpointWebExtension} addresses, below the system. A paragraph that begins
 * with a method and a path is a row of {@code docs/reference/routes.md}.
 */
sealed interface Target {

    /** Anything that belongs to one actor type, which may be unknown. */
    sealed interface OfType extends Target {

        String type();
    }

    /** {@code GET kay/types}: Lists the actor types with their counters. */
    record Types() implements Target {}

    /** {@code GET kay/types/{type}}: Describes a type's messages, partitions, key and fields. */
    record Type(String type) implements OfType {}

    /** {@code GET kay/types/{type}/instances}: Lists instances with their state, in the order of their slots. */
    record Instances(String type) implements OfType {}

    /** {@code GET kay/types/{type}/instances/{id}}: Shows the state of one instance. */
    record Instance(String type, String id) implements OfType {}

    /**
     * {@code GET kay/types/{type}/keys/{key}}: Shows the instance with this key. If a server refuses a key in a path,
     * as one with a slash, write {@code /encoded-keys/} for {@code /keys/}, and the key in Base64url. That also holds
     * for its diagnosis and its events.
     */
    record Keyed(String type, String key) implements OfType {}

    /**
     * {@code GET kay/types/{type}/instances/{id}/diagnosis}, {@code GET kay/types/{type}/keys/{key}/diagnosis}: Says
     * whether and why the instance is stuck.
     */
    record Diagnosis(String type, String name, boolean byKey) implements OfType {}

    /** {@code GET kay/types/{type}/slots/{slot}}: Shows the instance in a slot of a column. */
    record Slot(String type, String slot) implements OfType {}

    /** {@code GET kay/pages}: Lists the connected browser pages, without their users and addresses. */
    record Pages() implements Target {}

    /**
     * {@code GET kay}, {@code GET kay/system}: Shows kay's release and commit, and the system's state, memory, types,
     * workers and panics.
     *
     * <p>The second path is for places where a path cannot be empty.
     */
    record Root() implements Target {}

    /**
     * {@code GET kay/types/{type}/instances/{id}/watch}: Records what the instance handles, changes and sends, for 5
     * {@code seconds} or 100 {@code events} by default.
     */
    record Watch(String type, String id) implements OfType {}

    /**
     * {@code GET kay/types/{type}/statistics/{field}}: Gives count, minimum, maximum, mean and a histogram, by default
     * of 20 {@code buckets}.
     */
    record Statistics(String type, String field) implements OfType {}

    /**
     * {@code GET kay/types/{type}/top/{field}}: Lists the {@code k} instances, by default 10, with the {@code highest}
     * or {@code lowest} values.
     */
    record Top(String type, String field) implements OfType {}

    /**
     * {@code GET kay/types/{type}/partitions/{number}/queue}: Shows the inboxes of a partition, with their next
     * {@code messages}, by default 20.
     */
    record Queue(String type, String partition) implements OfType {}

    /** {@code GET kay/rates}: Gives the load of each type in each of the last 60 seconds. */
    record Rates() implements Target {}

    /** {@code GET kay/memory}: Gives the memory that the process has taken outside the heap, and its limit. */
    record Memory() implements Target {}

    /** {@code GET kay/flow}: Says who has sent what to whom in the last {@code seconds}, by default 10. */
    record Flow() implements Target {}

    /**
     * {@code GET kay/handlers}: Gives the calls and times of each handler in the last {@code seconds}, by default 10.
     */
    record Handlers() implements Target {}

    /** {@code GET kay/types/{type}/handlers}: Gives the calls and times of this type's handlers. */
    record HandlersOfType(String type) implements OfType {}

    /** {@code GET kay/due}: Counts timers and alarms by the time until they are due. */
    record Due() implements Target {}

    /** {@code GET kay/migrations}: Shows the progress and the failures of online migrations, in all domains together. */
    record Migrations() implements Target {}

    /**
     * {@code GET kay/timers}: Lists the timers of this domain.
     *
     * <p>Chosen names are masked under the key {@code timer.name}. A listing briefly takes 8 bytes of heap for each
     * unnamed timer, and a copy of all names.
     */
    record Timers() implements Target {}

    /**
     * {@code GET kay/timers/{name}}: Shows one timer. Write a {@code #} in its name as {@code %23}.
     *
     * <p>{@code POST kay/timers/{name}}: The action {@code cancel} cancels the timer.
     */
    record Timer(String name) implements Target {}

    /**
     * {@code GET kay/panics}: Lists the unresolved panics, and those of other domains under {@code elsewhere}.
     *
     * <p>{@code POST kay/panics}: Resolves all panics, or those of an actor {@code type} and an {@code exception}
     * class.
     */
    record Panics() implements Target {}

    /**
     * A panic; 0 if the path holds no number of a panic.
     *
     * <p>{@code GET kay/panics/{number}}: Shows a panic's message and stack trace, and the state before and after.
     *
     * <p>{@code POST kay/panics/{number}}: Resolves a panic by {@code skip-message}, {@code retry-message},
     * {@code kill-instance} or {@code roll-back-and-drop}.
     */
    record Panic(long number) implements Target {

        private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

        static Panic of(String number) {
            return new Panic(NUMBER.matcher(number).matches() ? Long.parseLong(number) : 0);
        }
    }

    /**
     * The parked messages to an actor type, or of a class whose name ends so; null selects all.
     *
     * <p>{@code GET kay/parked}, {@code GET kay/parked/types/{type}}, {@code GET kay/parked/classes/{class}}: Lists the
     * oldest parked messages, and counts all.
     *
     * <p>{@code POST kay/parked}, {@code POST kay/parked/types/{type}}, {@code POST kay/parked/classes/{class}}:
     * Applies {@code retry} or {@code drop} to the selected messages. If one domain refuses, the others still do their
     * part.
     */
    record AllParked(@Nullable String type, @Nullable String messageClass) implements Target {}

    /**
     * {@code GET kay/parked/{id}}: Shows one parked message, its stack trace, and the state before and after.
     *
     * <p>{@code POST kay/parked/{id}}: Applies {@code retry} or {@code drop} to one message.
     */
    record Parked(String id) implements Target {

        /** The domain in the id of a parked message; null if the text is no such id. */
        static @Nullable Integer domain(String id) {
            return id.matches("[0-9]{1,4}-[0-9]{1,18}") ? Integer.valueOf(id.substring(0, id.indexOf('-'))) : null;
        }
    }

    /**
     * {@code GET kay/repair}: Groups panics and parked messages by cause: up to 100 groups, each with 10 members by
     * default.
     *
     * <p>{@code POST kay/repair/{id}/{seen}}: Applies one of a group's {@code actions} to the failures that you have
     * seen.
     *
     * <p>It takes no more failures than {@code seen} counts, and none that began later. A parked message that kay was
     * retrying during the listing can take the place of a listed one. A refusal has no stack trace, so all refusals of
     * one message class are one group.
     */
    record Repair(List<String> below) implements Target {}

    /**
     * {@code GET kay/snapshots}: Lists the snapshots, and shows the {@code progress} of the current one and how
     * commits fare.
     *
     * <p>{@code POST kay/snapshots}: Takes a snapshot; a pod takes one of each of its domains. Status 202 means that it
     * continues. {@code action} is ignored.
     */
    record Snapshots() implements Target {}

    /** {@code GET kay/snapshots/{name}}: Shows one snapshot. */
    record Snapshot(String name) implements Target {}

    /**
     * {@code GET kay/cluster}: Shows machines, voters, links and domains, with the {@code problem} of whatever does not
     * work.
     *
     * <p>{@code POST kay/cluster}: {@code snapshot} takes a cluster snapshot. {@code roll-back} stops all machines,
     * which resume from the newest one.
     */
    record Cluster() implements Target {}

    /**
     * {@code POST kay/cluster/machines/{name}}: {@code drain} moves the machine's domains away for good. {@code remove}
     * removes the machine as if it had failed.
     */
    record Machine(String name) implements Target {}

    /**
     * {@code POST kay/cluster/voters/{names}}: {@code change} makes these machines the voters. Separate their names by
     * commas.
     */
    record Voters(String names) implements Target {}

    /**
     * {@code GET kay/cluster/{route}}: Gives the answer of each domain to a route above. {@code limit} applies to each.
     *
     * <p>The routes {@code cluster} and {@code panics} wait 2 s for other machines, and the others 2 s longer than on
     * one machine. The answer of a domain has at most 64 MiB, and its oldest {@code limit} panics with their
     * {@code total}. {@code cluster/pages} asks each front, if there are fronts.
     */
    record OfAll() implements Target {}

    /** {@code GET kay/cluster/counts}: Counts the instances, messages, panics and dead letters of each domain. */
    record Counts() implements Target {}

    /**
     * {@code GET kay/dead-letters}: Counts the messages that found no recipient, with five samples of each class.
     *
     * <p>In a cluster, each domain also lists its last 100 dead letters since it started on its machine, without keys
     * and values. For that, each dead letter is decoded, as for a {@code DeadLetterListener}.
     */
    record DeadLetters() implements Target {}

    /**
     * {@code GET kay/cluster/domains/{number}}: Shows the system of one domain.
     *
     * <p>{@code POST kay/cluster/domains/{number}}: Moves the domain to a {@code machine}. Restart a machine that loses
     * its own domain. {@code give-up} abandons a domain that does not run, and loses its instances.
     */
    record Domain(int number) implements Target {}

    /**
     * {@code GET kay/cluster/domains/{number}/{route}}: Asks one domain, on whichever machine it runs.
     *
     * <p>{@code POST kay/cluster/domains/{number}/{route}}: Changes one domain, if its machine allows changes too.
     */
    record OfDomain(int number, Target target) implements Target {}

    record Nothing() implements Target {}

    record NothingOfType(String type) implements OfType {}

    static Target parse(String[] path) {
        return switch (path.length == 0 ? "" : path[0]) {
            case "types" -> path.length == 1 ? new Types() : ofType(EncodedKey.decode(List.of(path)));
            case "panics" -> switch (path.length) {
                case 1 -> new Panics();
                case 2 -> Panic.of(path[1]);
                default -> new Nothing();
            };
            case "parked" -> switch (path.length) {
                case 1 -> new AllParked(null, null);
                case 2 -> new Parked(path[1]);
                case 3 -> path[1].equals("types") ? new AllParked(path[2], null)
                        : path[1].equals("classes") ? new AllParked(null, path[2]) : new Nothing();
                default -> new Nothing();
            };
            case "repair" -> new Repair(List.of(path).subList(1, path.length));
            case "snapshots" -> switch (path.length) {
                case 1 -> new Snapshots();
                case 2 -> new Snapshot(path[1]);
                default -> new Nothing();
            };
            case "timers" -> path.length == 1 ? new Timers()
                    : new Timer(String.join("/", Arrays.copyOfRange(path, 1, path.length)));
            case "memory" -> path.length == 1 ? new Memory() : new Nothing();
            case "rates" -> path.length == 1 ? new Rates() : new Nothing();
            case "flow" -> path.length == 1 ? new Flow() : new Nothing();
            case "handlers" -> path.length == 1 ? new Handlers() : new Nothing();
            case "migrations" -> path.length == 1 ? new Migrations() : new Nothing();
            case "due" -> path.length == 1 ? new Due() : new Nothing();
            case "system" -> path.length == 1 ? new Root() : new Nothing();
            case "pages" -> path.length == 1 ? new Pages() : new Nothing();
            case "counts" -> path.length == 1 ? new Counts() : new Nothing();
            case "dead-letters" -> path.length == 1 ? new DeadLetters() : new Nothing();
            case "cluster" -> path.length == 1 ? new Cluster() : ofCluster(path);
            default -> new Nothing();
        };
    }

    private static Target ofCluster(String[] path) {
        if (path.length == 3 && path[1].equals("machines")) {
            return new Machine(path[2]);
        }
        if (path.length == 3 && path[1].equals("voters")) {
            return new Voters(path[2]);
        }
        if (!path[1].equals("domains")) {
            Target each = path[1].equals("cluster") ? new Nothing() : parse(Arrays.copyOfRange(path, 1, path.length));
            return each instanceof Nothing || each instanceof NothingOfType ? new Nothing() : new OfAll();
        }
        if (path.length < 3 || !path[2].matches("0|[1-9][0-9]{0,3}")) {
            return new Nothing();
        }
        int domain = Integer.parseInt(path[2]);
        return path.length == 3 ? new Domain(domain)
                : new OfDomain(domain, parse(Arrays.copyOfRange(path, 3, path.length)));
    }

    private static Target ofType(List<String> path) {
        String type = path.get(1);
        String what = path.size() > 2 ? path.get(2) : "";
        String which = path.size() > 3 ? path.get(3) : "";
        String aspect = path.size() > 4 ? path.get(4) : "";
        return switch (what + "/" + path.size() + "/" + aspect) {
            case "/2/" -> new Type(type);
            case "instances/3/" -> new Instances(type);
            case "instances/4/" -> new Instance(type, which);
            case "instances/5/watch" -> new Watch(type, which);
            case "instances/5/diagnosis", "keys/5/diagnosis" -> new Diagnosis(type, which, what.equals("keys"));
            case "handlers/3/" -> new HandlersOfType(type);
            case "slots/4/" -> new Slot(type, which);
            case "keys/4/" -> new Keyed(type, which);
            case "statistics/4/" -> new Statistics(type, which);
            case "top/4/" -> new Top(type, which);
            case "partitions/5/queue" -> new Queue(type, which);
            default -> new NothingOfType(type);
        };
    }
}
