package io.kay.internal.row.redact;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Panic;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.Refusal;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.Text;
import io.kay.message.TraceContext;
import io.kay.parking.ParkedMessage;
import io.kay.route.ContextPropagator;
import io.kay.test.ActorTestKit;

/** What is hidden stays out of evidence, texts and traces, and the application still has it. */
class HiddenTest {

    private static final String[] SECRETS = {"SECRET", "98765", "pin=12"};
    private static final Account.Open OPEN = new Account.Open("ada", "SECRET-old");
    private static final Account.Change CHANGE =
            new Account.Change("shown", "SECRET-new", Optional.of(List.of(new Account.Card(8, 12))));
    private static final Map<String, Object> CARD = Map.of("number", 7, "pin", "******");
    private static final Map<String, Object> MASKED = Map.of("name", "ada", "hash", "******", "favourite", CARD,
            "cards", List.of(CARD), "byName", Map.of("pin", CARD), "bell", "not set");

    private static String printed(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    @Test
    void theApplicationReadsWhatNoTextShows() {
        try (ActorTestKit kay = ActorTestKit.of(Account.class).inOrder()) {
            Id<Account> account = kay.spawn(OPEN);

            assertThat(kay.ask(account, new Account.Tell())).isEqualTo("SECRET-old");
            assertThat(kay.state(account)).containsEntry("hash", "SECRET-old");
            assertThat(kay.system().actors(Account.class).inspect(account).join().orElseThrow().toString())
                    .contains("name=ada", "hash=******")
                    .doesNotContain(SECRETS);
            assertThat(kay.trace().toString()).contains("Open[name=ada, hash=******]").doesNotContain(SECRETS);

            kay.send(account, CHANGE);
            assertThat(printed(catchThrowable(kay::run))).contains("ada had ******", "label=shown")
                    .doesNotContain(SECRETS);
        }
    }

    @Test
    void aPanicIsMaskedButKeepsTheApplicationsOwnObjects() {
        try (ActorTestKit kay = ActorTestKit.of(Account.class)
                .failurePolicy(FailurePolicy.PANIC)
                .inOrder()
                .allowPanics()) {
            kay.send(kay.spawn(OPEN), CHANGE);
            kay.run();
            Panic panic = kay.panics().getFirst();

            assertThat(panic.before()).isEqualTo(MASKED);
            assertThat(panic.after()).isEqualTo(MASKED);
            assertThat(Text.of(panic.message()))
                    .isEqualTo("Change[label=shown, hash=******, cards=Optional[[Card[number=8, pin=******]]]]");
            assertThat(printed(Text.loggable(panic.cause())))
                    .contains("IllegalStateException: ada had ******", "Card[number=7, pin=******]",
                            "Wrong: Change[label=shown, hash=******", "at io.kay.internal.row.redact.Account.change")
                    .doesNotContain(SECRETS);
            assertThat(panic.message()).isEqualTo(CHANGE);
            assertThat(panic.cause()).isInstanceOf(IllegalStateException.class).hasMessage("ada had SECRET-old");
        }
    }

    @Test
    void soAreAParkedMessageAndAFailedQuestion() {
        try (ActorTestKit kay =
                ActorTestKit.of(Account.class).failurePolicy(FailurePolicy.UNDO).inOrder().allowFailures()) {
            Id<Account> account = kay.spawn(OPEN);
            kay.send(account, CHANGE);
            kay.run();
            ParkedMessage parked = kay.parked().getFirst();

            assertThat(parked.before()).isEqualTo(MASKED);
            assertThat(parked.after()).isEqualTo(MASKED);
            assertThat(parked.causeMessage()).isEqualTo("ada had ******");
            assertThat(parked.message()).contains(CHANGE);
            for (Throwable failed : List.of(catchThrowable(() -> kay.ask(account, new Account.Crash())),
                    catchThrowable(() -> kay.collect(kay.system().all(Account.class), new Account.Crash(),
                            Collectors.counting())))) {
                assertThat(printed(HiddenValues.loggable(failed))).contains("Crashed with ******")
                        .doesNotContain(SECRETS);
            }
        }
    }

    @Test
    void aLongValueIsBlankedToTheEndInThePanicOfAnAlarm() {
        try (ActorTestKit kay = ActorTestKit.of(Account.class)
                .failurePolicy(FailurePolicy.PANIC)
                .inOrder()
                .allowPanics()) {
            kay.send(kay.spawn(new Account.Open("ada", "x".repeat(1200) + "SECRET".repeat(500))), new Account.Ring());
            kay.advance(Duration.ofSeconds(2));

            assertThat(Text.message(kay.panics().getFirst().cause())).startsWith("Rang for ******")
                    .doesNotContain("x", "SECRET");
        }
    }

    @Test
    void aRefusalDoesNotConfirmAGuess() {
        try (ActorTestKit kay = ActorTestKit.of(Account.class).machines(2).inOrder()) {
            Id<Account> account = kay.trySpawn(OPEN);
            for (int machine = 0; machine < 2; machine++) {
                ActorTestKit asker = kay.machine(machine);
                assertThat(catchThrowable(() -> asker.collect(asker.system().all(Account.class),
                        new Account.Guess("SECRET-old"), Collectors.counting()))).hasMessage("Not SECRET-old");
                assertThat(catchThrowable(() -> asker.ask(account, new Account.Guess("SECRET-old"))))
                        .hasMessage("Not SECRET-old");
            }
        }
    }

    @Test
    void aTraceAndTheFilesGetTheBlankedException(@TempDir Path directory) throws IOException {
        List<String> traced = new CopyOnWriteArrayList<>();
        try (Engine system = stored(directory).contextPropagator(tracing(traced)).start()) {
            system.send(system.spawn(OPEN), CHANGE);
            await().until(system::isPanicked);
        }
        assertThat(traced).singleElement().asString().contains("ada had ******").doesNotContain(SECRETS);

        // Evidence has two bytes for each char; state and messages have one for these.
        assertThat(files(directory)).contains("SECRET-old", "SECRET-new", wide("ada had ******"))
                .doesNotContain(wide("SECRET"), wide("98765"));
        try (Engine system = stored(directory).start()) {
            Panic restored = system.panics().getFirst();
            assertThat(restored.before()).isEqualTo(MASKED);
            assertThat(restored.message()).isEqualTo(CHANGE);
            assertThat(restored.cause()).hasMessage("java.lang.IllegalStateException: ada had ******");
            assertThat(printed(restored.cause())).doesNotContain(SECRETS);
        }
    }

    private static ActorSystemBuilder stored(Path directory) {
        return new ActorSystemBuilder().workers(1)
                .failurePolicy(FailurePolicy.PANIC)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .actorType(Account.class);
    }

    private static String wide(String text) {
        return text.replaceAll("(.)", "\0$1");
    }

    private static String files(Path directory) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, ISO_8859_1).replaceAll("\0{8,}+", "\0"));
            }
        }
        return all.toString();
    }

    private static ContextPropagator tracing(List<String> failures) {
        return new ContextPropagator() {
            @Override
            public TraceContext capture() {
                return new TraceContext("trace", null);
            }

            @Override
            public Scope restore(TraceContext context) {
                return _ -> {};
            }

            @Override
            public Scope handle(TraceContext context, String actorType, Class<?> message) {
                return failure -> Optional.ofNullable(failure).map(HiddenTest::printed).ifPresent(failures::add);
            }
        };
    }

    /** Has a method for an optional library. */
    @ActorType
    abstract static class Mailer implements Actor<Mailer> {
        record Login(String user, @Hidden String password) {}

        static final class Library {}

        abstract Login login();

        abstract void login(Login value);

        void use(Library library) {}
    }

    @Test
    void aMissingClassInAMethodHidesNeitherMoreNorLess() throws ClassNotFoundException {
        ClassLoader lacking = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (!name.contains("Mailer")) {
                    return super.loadClass(name, resolve);
                }
                try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (file == null || name.endsWith("Library")) {
                        throw new ClassNotFoundException(name);
                    }
                    byte[] bytes = file.readAllBytes();
                    Class<?> loaded = findLoadedClass(name);
                    return loaded == null ? defineClass(name, bytes, 0, bytes.length) : loaded;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        Class<?> mailer = lacking.loadClass(Mailer.class.getName());

        assertThat(catchThrowable(mailer::getDeclaredMethods)).isInstanceOf(NoClassDefFoundError.class);
        assertThat(HiddenFields.of(mailer).at("login.password").isWhole()).isTrue();
        assertThat(HiddenFields.of(mailer).at("login.user").isEmpty()).isTrue();
    }

    interface HasToken {
        @Hidden
        String token();
    }

    record Session(String token, int user) implements HasToken {}

    record Box<T>(T content) {}

    @Test
    void aMarkIsInheritedFromAnInterfaceAndFoundInAGenericRecord() {
        assertThat(Text.of(new Box<>(new Session[] {new Session("SECRET", 1)})))
                .isEqualTo("Box[content=[Session[token=******, user=1]]]");
    }

    @Refusal
    record NotYours() {}

    @Test
    void aRefusalWithoutATextOfItsOwnIsNamedInWords() {
        assertThat(HiddenValues.textOf(new RefusedException(new NotYours()))).isEqualTo("Not yours");
    }
}
