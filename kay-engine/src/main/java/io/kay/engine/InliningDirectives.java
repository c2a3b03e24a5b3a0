package io.kay.engine;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import javax.management.JMException;
import javax.management.ObjectName;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.dispatch.ActorTypeDefinition;
import io.kay.message.MessageCodec;

/**
 * Makes HotSpot inline code that it would not inline by default: the generated accessors of actor types in the loops
 * generated for them, and sending in handlers. By default it calls a setter on a rarely taken branch. For that call it
 * gives up what it knows about the flyweight, and a broadcast takes twice as long. It finds sending too big to inline.
 * For that call it allocates an object for each message. It also leaves a handler out of its loop once it has compiled
 * that handler by itself into much code, as happens if it sends or if two actor types inherit it. The message that the handler
 * gets is then an object, too.
 *
 * <p>A running JVM accepts compiler directives from itself, so no flag is needed. They are hints: on other JVMs, or where
 * users have their own directives, everything works without them.
 */
final class InliningDirectives {

    private static final Logger LOG = LoggerFactory.getLogger(InliningDirectives.class);

    private static final String COMMANDS = "com.sun.management:type=DiagnosticCommand";
    private static final String GENERATED = "*" + ActorTypeDefinition.SUFFIX + "$";
    /** Methods of the engine. As text, since this class is to depend on none of theirs; a test knows them. */
    static final List<String> METHODS = List.of("io/kay/world/TurnWorld.send", "io/kay/world/TurnWorld.spawn",
            "io/kay/world/TurnWorld.ask", "io/kay/reply/PendingReply.thenSend", "io/kay/reply/PendingReply.orElseSend",
            "io/kay/reply/PendingReply.message", "io/kay/reply/PendingReply.send",
            "io/kay/engine/Engine.send", "io/kay/ingress/Ingress.send", "io/kay/route/Outbox.send",
            "io/kay/route/Outbox.spawn",
            "io/kay/route/Outbox.ask", "io/kay/route/Outbox.write", "io/kay/guard/UserCode.call",
            "io/kay/dispatch/Dispatcher.requireHere");

    /**
     * The loops over a block of another domain. Inlined into the link, they lie so deep that the JIT no longer inlines
     * the accesses to memory. Also the part of an ask that would use up what the JIT allows for the handler.
     */
    static final List<String> APART = List.of("io/kay/ingress/Adoption.adoptAll", "io/kay/ingress/Arrivals.deliver",
            "io/kay/world/TurnWorld.awaitAnswer");
    /**
     * The generated loops. Inlined into the engine, one uses up what the JIT allows before it reaches sending. It would also
     * be compiled by the directive of the engine's method, which knows no handlers.
     */
    static final List<String> GENERATED_APART =
            List.of(GENERATED + "*.receive*", GENERATED + "*.each*", GENERATED + "*.collect*");

    private static final List<String> INLINED = List.of(GENERATED + "Row.*", "*__Codec.write",
            "io/kay/route/MessageFinderMade*.find");
    /** Occurs once for each directive in the JVM's listing, which includes one of its own. */
    private static final String EACH_DIRECTIVE = "Directive:";

    /** Names of the actor types that were requested. Directives apply to the whole JVM. Guarded by the class. */
    private static final Set<String> REQUESTED = new HashSet<>();
    /** The last request, which tells whether this class manages the JVM's directives. Guarded by the class. */
    private static @Nullable CompletableFuture<Boolean> last;

    private InliningDirectives() {}

    /**
     * Requests the directives for these types in the background, as that starts the JVM's management server. The future
     * completes when they are in force or refused, never exceptionally. Any thread.
     */
    static synchronized CompletableFuture<?> request(Collection<ActorTypeDefinition<?>> types) {
        if (ModuleLayer.boot().findModule("java.management").isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<ActorTypeDefinition<?>> fresh = new ArrayList<>();
        for (ActorTypeDefinition<?> type : types) {
            if (REQUESTED.add(type.getClass().getName())) {
                fresh.add(type);
            }
        }
        CompletableFuture<Boolean> before = last;
        if (before != null && fresh.isEmpty()) {
            return before;
        }
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Thread.ofPlatform().name("kay-inlining").daemon().start(() -> {
            boolean managed = false;
            try {
                managed = before == null ? addForAll() : before.join();
                if (managed && !fresh.isEmpty()) {
                    add(forLoopsOf(fresh));
                }
            } catch (JMException | IOException | RuntimeException | LinkageError e) {
                LOG.debug("The JVM decides how to inline the code of actor types", e);
            } finally {
                done.complete(managed);
            }
        });
        last = done;
        return done;
    }

    /** Adds the directive for all methods, unless the JVM has any. Returns whether it did. */
    private static boolean addForAll() throws JMException, IOException {
        if (!ManagementFactory.getPlatformMBeanServer().isRegistered(new ObjectName(COMMANDS))) {
            LOG.debug("This JVM does not accept compiler directives");
            return false;
        }
        String known = command("compilerDirectivesPrint", new Object[0], new String[0]);
        if (known.indexOf(EACH_DIRECTIVE) != known.lastIndexOf(EACH_DIRECTIVE)) {
            LOG.debug("This JVM already has compiler directives; they are not changed");
            return false;
        }
        add(directive(List.of("*.*"), List.of()));
        return true;
    }

    /**
     * The directive for the generated loops of these types. A handler is a method whose signature begins with its message.
     * The JVM uses only the newest directive that matches a method, so this one repeats the one for all.
     */
    private static String forLoopsOf(List<ActorTypeDefinition<?>> types) {
        List<String> loops = new ArrayList<>();
        Set<String> handlers = new LinkedHashSet<>();
        for (ActorTypeDefinition<?> type : types) {
            String definition = type.getClass().getName().replace('.', '/');
            loops.addAll(List.of(definition + "$*.each*", definition + "$*.collect*", definition + "$*.receive*"));
            for (MessageCodec<?> message : type.handled()) {
                handlers.add("*.*(" + message.type().descriptorString());
            }
        }
        return directive(loops, List.copyOf(handlers));
    }

    /** Only C2 is told of handlers. Where C1 was told as well, the loop that C2 made later took 1.4 times as long. */
    private static String directive(List<String> compiled, List<String> handlers) {
        return "[{match: [" + quoted("", compiled) + "], c1: " + inlining(List.of()) + ", c2: " + inlining(handlers)
                + "}]";
    }

    /** Of several patterns for a called method, the first counts. */
    private static String inlining(List<String> handlers) {
        return "{inline: [" + quoted("-", APART, GENERATED_APART) + ", " + quoted("+", METHODS, INLINED, handlers)
                + "]}";
    }

    @SafeVarargs
    private static String quoted(String sign, List<String>... lists) {
        StringJoiner quoted = new StringJoiner(", ");
        for (List<String> patterns : lists) {
            for (String pattern : patterns) {
                quoted.add("\"" + sign + pattern + "\"");
            }
        }
        return quoted.toString();
    }

    private static void add(String directive) throws JMException, IOException {
        Path file = Files.createTempFile("kay-inlining", ".json");
        try {
            Files.writeString(file, directive);
            LOG.debug("{}", command("compilerDirectivesAdd", new Object[] {new String[] {file.toString()}},
                    new String[] {String[].class.getName()}));
        } finally {
            Files.delete(file);
        }
    }

    private static String command(String name, Object[] arguments, String[] signature) throws JMException {
        return String.valueOf(
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(new ObjectName(COMMANDS), name, arguments, signature));
    }
}
