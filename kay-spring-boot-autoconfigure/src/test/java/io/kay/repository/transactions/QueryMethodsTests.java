package io.kay.repository.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.query.Condition;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.QueryCursor;
import io.kay.repository.KayRepositories;
import io.kay.repository.transactions.Library.Book;
import io.kay.repository.transactions.Library.Books;
import io.kay.repository.transactions.Library.Member;
import io.kay.repository.transactions.Library.ReactiveBooks;
import io.kay.repository.transactions.Library.Stock;
import io.kay.test.ActorTestKit;

/** Each public method of queries and repositories takes part in the open transaction, or says that it does not. */
@Slow
@ExtendWith(OutputCaptureExtension.class)
@Promise(page = "docs/reference/isolation.md", value = "Each method of a query joins its transaction, fails or warns")
class QueryMethodsTests {

    private enum Effect { JOINS, WARNS, NONE }

    /** What each does in a lambda, where queries name the book a. All that read warn in a handler. */
    private static final Map<Effect, String> DECIDED = Map.of(Effect.JOINS, """
            Query.count() Query.explain() Query.page() Query.page(Class) Query.explainedPage() Query.list()
            Query.list(Class) Query.listAs(Class) Query.listAfter(List,List) Query.ids() Query.cursor() Query.stream()
            Query.groups(List,List) Query.countBy(Field) Query.summary(Field) Query.summary(NumberField)
            Query.summaryBy(Field,Field) Query.summaryBy(Field,NumberField) QueryCursor.next()
            KayRepository.existsById(Object) KayRepository.findById(Object,Class) KayRepository.findById(Record,Class)
            KayRepository.findAllById(Iterable,Class) ReactiveKayRepository.existsById(Object)
            ReactiveKayRepository.findById(Object,Class) ReactiveKayRepository.findById(Record,Class)
            ReactiveKayRepository.findAllById(Iterable,Class) Books.findByCode(String)
            Books.findByCodeOrName(String,String) Books.findByNameInAndStockGreaterThan(List,int,Pageable)
            Books.readByName(String,Pageable) Books.findFirst2ByName(String,ScrollPosition) Books.streamByName(String)
            Books.queryByName(String)""", Effect.WARNS, """
            KayRepository.count() KayRepository.findAll(Sort,Class) KayRepository.findAll(Pageable,Class)
            ReactiveKayRepository.count() ReactiveKayRepository.findAll(Sort,Class)
            ReactiveKayRepository.findAll(Pageable,Class) Books.findByTitle(String)""", Effect.NONE, """
            Query.from(Actors) Query.schema() Query.now() Query.selected() Query.compared()
            Query.condition() Query.where(Condition) Query.withKeys(Collection) Query.orderBy(Ordering[])
            Query.select(List) Query.skip(long) Query.limit(long) Query.in(int) Query.inspecting()
            Query.within(Duration) Query.mayBeStale(Duration) Query.calledBy(String) Query.order()
            QueryCursor.hasNext() QueryCursor.close() KayRepository.query() ReactiveKayRepository.query()""");

    /** Runs the code of a test in a handler. */
    @ActorType
    static class Runner {
        private final Runnable code;
        @Key private String name;

        Runner(Runnable code) {
            this.code = code;
        }

        public void perform() {
            code.run();
        }
    }

    private static List<Method> methods() {
        return Stream.of(Query.class, QueryCursor.class, Books.class, ReactiveBooks.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getDeclaringClass() != Object.class)
                .toList();
    }

    private static String nameOf(Method method) {
        return Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",",
                        method.getDeclaringClass().getSimpleName() + "." + method.getName() + "(", ")"));
    }

    @TestFactory
    Stream<DynamicTest> eachMethodDoesWhatIsDecided(CapturedOutput log) {
        Map<String, Effect> decided = new HashMap<>();
        DECIDED.forEach((effect, names) -> List.of(names.split("\\s+")).forEach(name -> decided.put(name, effect)));
        assertThat(methods().stream().map(QueryMethodsTests::nameOf))
                .containsExactlyInAnyOrderElementsOf(decided.keySet());
        return methods().stream()
                .map(method -> DynamicTest.dynamicTest(nameOf(method),
                        () -> observe(method, Objects.requireNonNull(decided.get(nameOf(method))), log)));
    }

    private static void observe(Method method, Effect decided, CapturedOutput log) {
        List<Runnable> inHandler = new ArrayList<>();
        try (ActorTestKit kay = ActorTestKit.of(Book.class, Member.class, Runner.class)
                .failurePolicy(FailurePolicy.UNDO)
                .dependency(Runnable.class, () -> inHandler.forEach(Runnable::run))
                .inOrder()) {
            Library library = new Library(kay);
            Runnable call = callOf(method, library);
            int start = log.length();

            kay.transactions().run(() -> {
                long steps = kay.steps();
                call.run();
                assertThat(kay.steps() > steps).as("reads").isEqualTo(decided != Effect.NONE);
                assertThat(!library.meanwhile(() -> library.books.run("a", book -> book.set(2))).isDone()).as("locks")
                        .isEqualTo(decided == Effect.JOINS);
            });
            assertThat(log.getAll().substring(start).contains("Logged once")).as("warns")
                    .isEqualTo(decided == Effect.WARNS);

            List<Throwable> refusals = new ArrayList<>();
            Runnable again = callOf(method, library);
            inHandler.add(() -> Optional.ofNullable(catchThrowable(again::run)).ifPresent(refusals::add));
            kay.actors(Runner.class).of("runner").perform();

            assertThat(log.getAll().substring(start).contains("no part in the transaction of its handler"))
                    .as("warns in a handler")
                    .isEqualTo(decided != Effect.NONE);
            assertThat(refusals).hasSize(decided != Effect.NONE && blocks(method) ? 1 : 0)
                    .allSatisfy(refusal -> assertThat(refusal).hasStackTraceContaining("handler"));
        }
    }

    private static boolean blocks(Method method) {
        return !Set.of(CompletableFuture.class, QueryCursor.class, Mono.class, Flux.class)
                .contains(method.getReturnType());
    }

    private static Runnable callOf(Method method, Library library) {
        Query<Book> query = library.repository.query().where(Library_Book__Fields.NAME.is("a"));
        Object target = first(method.getDeclaringClass(), List.of(query, query.cursor(), library.repository,
                KayRepositories.create(library.kay.system(), ReactiveBooks.class)));
        List<Object> samples = List.of("a", library.books.find("a").join().orElseThrow(), 0, 1L, Stock.class,
                target instanceof Query ? List.of() : List.of("a"), Sort.unsorted(), Pageable.ofSize(2),
                ScrollPosition.keyset(), Library_Book__Fields.STOCK, Condition.always(), new Ordering<?>[0],
                Duration.ofSeconds(1), library.books);
        Object[] arguments = Stream.of(method.getParameterTypes()).map(type -> first(type, samples)).toArray();
        ReflectionUtils.makeAccessible(method);
        return () -> consume(ReflectionUtils.invokeMethod(method, target, arguments));
    }

    private static Object first(Class<?> type, List<Object> samples) {
        return samples.stream().filter(sample -> ClassUtils.isAssignableValue(type, sample)).findFirst().orElseThrow();
    }

    /** Reads a result that is lazy. In a lambda, each must then be complete. */
    private static void consume(@Nullable Object result) {
        switch (result) {
            case QueryCursor<?> cursor -> consume(cursor.next());
            case Mono<?> mono -> consume(mono.toFuture());
            case Flux<?> flux -> consume(flux.collectList());
            case Stream<?> stream -> assertThat(stream.toList()).hasSize(1);
            case CompletableFuture<?> future when OpenTransaction.current() != null -> assertThat(future).isCompleted();
            case null, default -> {}
        }
    }
}
