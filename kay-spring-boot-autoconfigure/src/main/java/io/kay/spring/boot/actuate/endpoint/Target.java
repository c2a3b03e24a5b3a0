package io.kay.spring.boot.actuate.endpoint;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** What the path of a request to {@link KayEndpointWebExtension} addresses, below the system. */
sealed interface Target {

    /** Anything that belongs to one actor type, which may be unknown. */
    sealed interface OfType extends Target {

        String type();
    }

    record Types() implements Target {}

    record Type(String type) implements OfType {}

    record Instances(String type) implements OfType {}

    record Instance(String type, String id) implements OfType {}

    /** The instance with a key. */
    record Keyed(String type, String key) implements OfType {}

    /** Why the instance with an id or a key is stuck. */
    record Diagnosis(String type, String name, boolean byKey) implements OfType {}

    record Slot(String type, String slot) implements OfType {}

    record Pages() implements Target {}

    /** The system itself, where a path cannot be empty. */
    record Root() implements Target {}

    record Watch(String type, String id) implements OfType {}

    record Statistics(String type, String field) implements OfType {}

    record Top(String type, String field) implements OfType {}

    record Queue(String type, String partition) implements OfType {}

    record Rates() implements Target {}

    record Flow() implements Target {}

    record Handlers() implements Target {}

    record HandlersOfType(String type) implements OfType {}

    /** Timers and alarms by due time. */
    record Due() implements Target {}

    record Timers() implements Target {}

    record Timer(String name) implements Target {}

    record Panics() implements Target {}

    /** A panic; 0 if the path holds no number of a panic. */
    record Panic(long number) implements Target {

        private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

        static Panic of(String number) {
            return new Panic(NUMBER.matcher(number).matches() ? Long.parseLong(number) : 0);
        }
    }

    /** The parked messages to an actor type, or of a class whose name ends so; null selects all. */
    record AllParked(@Nullable String type, @Nullable String messageClass) implements Target {}

    record Parked(String id) implements Target {

        /** The domain in the id of a parked message; null if the text is no such id. */
        static @Nullable Integer domain(String id) {
            return id.matches("[0-9]{1,4}-[0-9]{1,18}") ? Integer.valueOf(id.substring(0, id.indexOf('-'))) : null;
        }
    }

    /** Failures by cause; below it are the id of a group and what was seen of it. */
    record Repair(List<String> below) implements Target {}

    record Snapshots() implements Target {}

    record Snapshot(String name) implements Target {}

    /** The machines and domains of the cluster. */
    record Cluster() implements Target {}

    /** One machine of the cluster. */
    record Machine(String name) implements Target {}

    /** The machines that are to vote, separated by commas. */
    record Voters(String names) implements Target {}

    /** One view of each domain of the cluster. */
    record OfAll() implements Target {}

    /** Only of a domain of a cluster. */
    record Counts() implements Target {}

    record DeadLetters() implements Target {}

    /** The system of a domain. */
    record Domain(int number) implements Target {}

    /** Anything below the system of a domain. */
    record OfDomain(int number, Target target) implements Target {}

    record Nothing() implements Target {}

    record NothingOfType(String type) implements OfType {}

    static Target parse(String[] path) {
        return switch (path.length == 0 ? "" : path[0]) {
            case "types" -> path.length == 1 ? new Types() : ofType(path);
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
            case "rates" -> path.length == 1 ? new Rates() : new Nothing();
            case "flow" -> path.length == 1 ? new Flow() : new Nothing();
            case "handlers" -> path.length == 1 ? new Handlers() : new Nothing();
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

    private static Target ofType(String[] path) {
        String type = path[1];
        String what = path.length > 2 ? path[2] : "";
        String which = path.length > 3 ? path[3] : "";
        String aspect = path.length > 4 ? path[4] : "";
        return switch (what + "/" + path.length + "/" + aspect) {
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
