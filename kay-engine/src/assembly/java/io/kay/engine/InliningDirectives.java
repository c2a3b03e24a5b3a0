package io.kay.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.PlainDefinition;
import io.kay.internal.guard.StoredName;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.MessageFinder;
import io.kay.internal.storage.file.FileProblems;

/**
 * Makes HotSpot inline code that it would not inline by default: the generated accessors of actor types in the loops
 * generated for them, and sending in handlers. By default it calls a setter on a rarely taken branch. For that call it
 * gives up what it knows about the flyweight, and a broadcast takes twice as long. It finds sending too big to inline.
 * For that call it allocates an object for each message. It also leaves a handler out of its loop once it has compiled
 * that handler by itself into much code, as happens if it sends or if two actor types inherit it. The message that the handler
 * gets is then an object, too.
 *
 * <p>A running JVM accepts compiler directives from itself, so no flag is needed. They are hints: on other JVMs, or where
 * users have their own directives, everything works without them, and the log says so.
 */
final class InliningDirectives {

    private static final Logger LOG = LoggerFactory.getLogger(InliningDirectives.class);

    private static final String GENERATED = "*" + ActorTypeDefinition.SUFFIX + "$";
    /** Methods of the engine. As text, since this class is to depend on none of theirs; a test knows them. */
    static final List<String> METHODS = List.of("io/kay/internal/turn/world/TurnWorld.send",
            "io/kay/internal/turn/world/TurnWorld.spawn", "io/kay/internal/turn/world/TurnWorld.ask",
            "io/kay/internal/reply/PendingReply.thenSend", "io/kay/internal/reply/PendingReply.orElseSend",
            "io/kay/internal/reply/PendingReply.message", "io/kay/internal/reply/PendingReply.send",
            "io/kay/engine/Engine.send", "io/kay/engine/Engine.sendNow", "io/kay/internal/door/Ingress.send",
            "io/kay/internal/route/Outbox.send", "io/kay/internal/route/Outbox.spawn",
            "io/kay/internal/route/Outbox.ask", "io/kay/internal/route/Outbox.write",
            "io/kay/internal/guard/UserCode.call", "io/kay/internal/dispatch/Stage.word",
            "io/kay/internal/dispatch/Stage.bits", "io/kay/internal/turn/world/TurnWorld.create",
            "io/kay/internal/turn/world/Draft.write", "io/kay/internal/route/Outbox.find",
            // Each method between a call and its handler that is not inlined makes the suspension of that handler slower.
            "io/kay/internal/dispatch/plain/PlainType$InHandler.call",
            "io/kay/internal/dispatch/plain/CallMaker.invokePlain", "io/kay/internal/turn/world/TurnWorld.invoke",
            "io/kay/internal/transaction/RunningRoot.call", "io/kay/internal/transaction/Frame.call");

    /**
     * The loops over a block of another domain. Inlined into the link, they lie so deep that the JIT no longer inlines
     * the accesses to memory. Also the part of an ask that would use up what the JIT allows for the handler, and the part
     * of a send that only types with the policy undo need. Writes to growing values, the search among texts and their decoding
     * would use it up as well, and so would the part of a send by lambda that follows the lambda.
     */
    static final List<String> APART = List.of("io/kay/internal/link/endpoint/Adoption.adoptAll",
            "io/kay/internal/link/endpoint/Arrivals.deliver",
            "io/kay/internal/turn/world/TurnWorld.awaitAnswer", "io/kay/internal/turn/UndoableCall.endEarlier",
            "io/kay/internal/row/ElementWrites.set", "io/kay/internal/row/ElementWrites.add",
            "io/kay/internal/row/ElementWrites.insert", "io/kay/internal/row/ElementWrites.remove",
            "io/kay/internal/row/ElementWrites.put", "io/kay/internal/row/RowEntryMap.lookUp",
            "io/kay/internal/row/TailTexts.decode",
            "io/kay/internal/turn/world/TurnWorld.sendDraft", "io/kay/internal/turn/world/TurnWorld.spawnDraft");
    /**
     * The generated loops. Inlined into the engine, one uses up what the JIT allows before it reaches sending. It would also
     * be compiled by the directive of the engine's method, which knows no handlers.
     */
    static final List<String> GENERATED_APART =
            List.of(GENERATED + "*.receive*", GENERATED + "*.each*", GENERATED + "*.collect*");

    private static final List<String> INLINED = List.of(GENERATED + "Row.*", "*__Codec.write",
            MessageFinder.class.getName().replace('.', '/') + "Made*.find");

    /** What a handler calls to use its lists and maps. A view or an iterator becomes an object if any of it is left out. */
    static final List<String> VIEWS = List.of("io/kay/internal/row/Bounded*.*", "io/kay/internal/row/RowValue.*",
            "io/kay/internal/row/RowIntList*.*", "io/kay/internal/row/RowLongList*.*",
            "io/kay/internal/row/RowDoubleList*.*", "io/kay/internal/row/RowIdList*.*",
            "io/kay/internal/row/RowRecordList.*", "io/kay/internal/row/RowCursor.*",
            "io/kay/internal/row/RecordCursor.*", "io/kay/internal/row/RowMap.*", "io/kay/internal/row/RowLongMap.*",
            "io/kay/internal/row/RowIdMap.*", "io/kay/internal/row/RowEntryMap.getKey",
            "io/kay/internal/row/RowEntryMap.putKey", "io/kay/internal/row/RowTextMap.*",
            "io/kay/internal/row/RowLongTextMap.*", "io/kay/internal/row/RowIdTextMap.*",
            "io/kay/internal/row/TailMemory.word",
            "io/kay/internal/row/ElementCodec.encode", "io/kay/internal/dispatch/Dispatcher.requireHere", GENERATED
                    + "Row$*.*",
            GENERATED + "*.read", GENERATED + "*.write");
    /** The same for a handler of a plain class. */
    static final List<String> PLAIN_VIEWS =
            List.of("io/kay/internal/dispatch/plain/FieldUse.*", "io/kay/internal/dispatch/plain/ListView*.*",
                    "io/kay/internal/dispatch/plain/MapView.*", "io/kay/internal/dispatch/plain/UriKeys.spelled",
                    "java/util/Map.merge", "java/util/Map.compute*", "java/util/Map.putIfAbsent");
    private static final String EXAMPLE = "com/example/Vehicle";

    /** Names of the actor types that were requested. Directives apply to the whole JVM. Guarded by the class. */
    private static final Set<String> REQUESTED = new HashSet<>();
    /** The last request, which passes on the result of {@link #addForAll}. Guarded by the class. */
    private static @Nullable CompletableFuture<Optional<CompileCommands>> last;

    private InliningDirectives() {}

    /**
     * Requests the directives for these types in the background, as that starts the JVM's management server. The future
     * completes when they are in force or refused, never exceptionally. Any thread.
     */
    static synchronized CompletableFuture<?> request(Collection<ActorTypeDefinition<?>> types) {
        List<ActorTypeDefinition<?>> fresh = new ArrayList<>();
        for (ActorTypeDefinition<?> type : types) {
            if (REQUESTED.add(type.getClass().getName())) {
                fresh.add(type);
            }
        }
        CompletableFuture<Optional<CompileCommands>> before = last;
        if (before != null && fresh.isEmpty()) {
            return before;
        }
        CompletableFuture<Optional<CompileCommands>> done = new CompletableFuture<>();
        Thread.ofPlatform().name("kay-inlining").daemon().start(() -> {
            Optional<CompileCommands> commands = Optional.empty();
            try {
                commands = before == null ? addForAll() : before.join();
                if (commands.isPresent() && !fresh.isEmpty()) {
                    add(forLoopsOf(fresh, commands.get()));
                }
            } catch (IOException | RuntimeException e) { // no warning: a suite of tests uses up the JVM's directives
                LOG.info("The JVM decides whether to inline the handlers of new actor types: {}", e.getMessage());
            } finally {
                done.complete(commands);
            }
        });
        last = done;
        return done;
    }

    /** Adds the directive for all methods. Returns the user's commands that it repeats; empty if it was not added. */
    private static Optional<CompileCommands> addForAll() {
        if (ModuleLayer.boot().findModule("jdk.management").isEmpty()) {
            warn("the runtime lacks the module jdk.management");
            return Optional.empty();
        }
        try {
            if (HotSpot.hasDirectives()) {
                LOG.info("This JVM has compiler directives, so kay adds none. For fast broadcasts, they should include"
                        + " this one, with your actor classes in place of {}: {}", EXAMPLE, forUsers());
                return Optional.empty();
            }
            CompileCommands commands = CompileCommands.parse(HotSpot.compileCommands());
            add(directive(List.of("*.*"), List.of(), commands));
            return Optional.of(commands);
        } catch (IOException | RuntimeException e) {
            warn(FileProblems.of(e));
        } catch (LinkageError e) {
            warn(e.toString());
        }
        return Optional.empty();
    }

    private static void warn(String reason) {
        LOG.warn("Broadcasts may take twice as long, as kay cannot add its compiler directive: {}. Change that, or"
                + " start the JVM with this directive, with your actor classes in place of {}: {}", reason, EXAMPLE,
                forUsers());
    }

    /** The directive for a file of the user's. It names methods of this release, so no manual can print it. */
    private static String forUsers() {
        List<String> handlers = Stream.of(List.of(EXAMPLE + ".*"), VIEWS, PLAIN_VIEWS).flatMap(List::stream).toList();
        return directive(List.of("*.*"), handlers, new CompileCommands(List.of(), List.of()));
    }

    /**
     * The directive for the generated loops of these types. A handler is a method whose signature begins with its message.
     * The actor's other methods and its lists and maps are inlined too: instances that begin in one state make the code
     * for the other states look rare. The JVM uses only the newest directive that matches a method, so this one
     * repeats the one for all.
     */
    private static String forLoopsOf(List<ActorTypeDefinition<?>> types, CompileCommands commands) {
        List<String> loops = new ArrayList<>();
        Set<String> handlers = new LinkedHashSet<>(VIEWS);
        for (ActorTypeDefinition<?> type : types) {
            String definition = type.getClass().getName().replace('.', '/');
            loops.addAll(List.of(definition + "$*.each*", definition + "$*.collect*", definition + "$*.receive*"));
            handlers.add(type.type().getName().replace('.', '/') + ".*");
            if (type instanceof PlainDefinition) {
                String generated = type.type().getName().replace('.', '/') + StoredName.PLAIN;
                handlers.addAll(List.of(generated + ".in$*", generated + ".out$*", generated + "$*.*"));
                handlers.addAll(PLAIN_VIEWS);
            }
            for (MessageCodec<?> message : type.handled()) {
                handlers.add("*.*(" + message.type().descriptorString());
            }
        }
        return directive(loops, List.copyOf(handlers), commands);
    }

    /**
     * Only C2 is told of handlers. Where C1 was told as well, the loop that C2 made later took 1.4 times as long.
     *
     * <p>Of several patterns for a called method, the first counts. So the user's come first, in the order in which
     * each compiler consults commands.
     */
    private static String directive(List<String> compiled, List<String> handlers, CompileCommands commands) {
        String forced = quoted("+", commands.forced());
        String forbidden = quoted("-", commands.forbidden());
        String own = joined(quoted("-", APART), quoted("-", GENERATED_APART), quoted("+", METHODS),
                quoted("+", INLINED));
        return "[{match: [" + quoted("", compiled) + "], c1: {inline: [" + joined(forbidden, forced, own)
                + "]}, c2: {inline: [" + joined(forced, forbidden, own, quoted("+", handlers)) + "]}}]";
    }

    private static String quoted(String sign, List<String> patterns) {
        return patterns.stream().map(pattern -> "\"" + sign + pattern + "\"").collect(Collectors.joining(", "));
    }

    private static String joined(String... lists) {
        return Stream.of(lists).filter(list -> !list.isEmpty()).collect(Collectors.joining(", "));
    }

    private static void add(String directive) throws IOException {
        HotSpot.addDirective(directive);
        LOG.debug("Compiler directive added: {}", directive);
    }
}
