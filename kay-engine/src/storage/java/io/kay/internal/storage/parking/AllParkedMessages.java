package io.kay.internal.storage.parking;

import java.io.DataInputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.InspectionException;
import io.kay.KayException;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.reply.Results;
import io.kay.internal.route.Registry;
import io.kay.internal.storage.parking.ParkedProtocol.Page;
import io.kay.internal.storage.parking.ParkedProtocol.Request;
import io.kay.internal.storage.parking.ParkedProtocol.Verb;
import io.kay.internal.turn.Bytes;
import io.kay.parking.ParkedMessage;
import io.kay.parking.ParkedMessages;

/** Reads the parked messages of each domain page by page, and applies filters here, where their code is. Any thread. */
final class AllParkedMessages implements ParkedMessages {

    private static final int MAX_LIST = 10_000;
    private static final int PAGE = 2000;
    /** Long enough for a domain to move. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern ID = Pattern.compile("(\\d{1,4})-(\\d{1,18})");

    private final Registry registry;
    private final @Nullable DomainCalls calls;
    private final DomainCalls.@Nullable Service own;
    private final Results results;
    private final Callbacks callbacks;
    private final Map<String, MessageCodec<?>> codecs = new HashMap<>();

    /**
     * The messages that one domain sees.
     *
     * @param calls null to leave the other domains out
     * @param own null if this domain parks nothing
     */
    AllParkedMessages(Registry registry, @Nullable DomainCalls calls, DomainCalls.@Nullable Service own,
            Results results,
            Callbacks callbacks) {
        this.registry = registry;
        this.calls = calls;
        this.own = own;
        this.results = results;
        this.callbacks = callbacks;
        registry.messages().all().forEach(type -> codecs.put(type.codec().name(), type.codec()));
    }

    @Override
    public CompletableFuture<Long> count() {
        return inAll(domain -> number(domain, new Request(Verb.COUNT)), AllParkedMessages::sum);
    }

    @Override
    public CompletableFuture<Long> count(Predicate<? super ParkedMessage> which) {
        Objects.requireNonNull(which, "which");
        return inAll(domain -> new Walk(domain, which, Long.MAX_VALUE,
                found -> CompletableFuture.completedFuture((long) found.size())).begin(), AllParkedMessages::sum);
    }

    @Override
    public CompletableFuture<List<ParkedMessage>> list(int limit) {
        return list(_ -> true, limit);
    }

    @Override
    public CompletableFuture<List<ParkedMessage>> list(Predicate<? super ParkedMessage> which, int limit) {
        Objects.requireNonNull(which, "which");
        if (limit < 1 || limit > MAX_LIST) {
            throw new IllegalArgumentException("limit is " + limit + "; use 1 to " + MAX_LIST);
        }
        OldestMessages oldest = new OldestMessages(limit);
        return inAll(domain -> new Walk(domain, which, limit, found -> {
            oldest.addAll(found);
            return CompletableFuture.completedFuture((long) found.size());
        }).begin(), _ -> oldest.toList());
    }

    @Override
    public CompletableFuture<Optional<ParkedMessage>> find(String id) {
        Matcher parts = parse(id);
        long number = Long.parseLong(parts.group(2));
        return in(domainOf(parts), domain -> page(domain, number - 1, 1).thenApply(page -> listed(domain, page)),
                lists -> lists.stream()
                        .flatMap(List::stream)
                        .filter(found -> found.number() == number)
                        .<ParkedMessage>map(found -> found)
                        .findAny());
    }

    @Override
    public CompletableFuture<Boolean> retry(String id) {
        return change(Verb.RETRY, id);
    }

    @Override
    public CompletableFuture<Long> retry(Predicate<? super ParkedMessage> which) {
        return change(Verb.RETRY, which);
    }

    @Override
    public CompletableFuture<Boolean> drop(String id) {
        return change(Verb.DROP, id);
    }

    @Override
    public CompletableFuture<Long> drop(Predicate<? super ParkedMessage> which) {
        return change(Verb.DROP, which);
    }

    private CompletableFuture<Boolean> change(Verb verb, String id) {
        Matcher parts = parse(id);
        return in(domainOf(parts), domain -> number(domain, new Request(verb, Long.parseLong(parts.group(2)))),
                counts -> sum(counts) > 0);
    }

    private CompletableFuture<Long> change(Verb verb, Predicate<? super ParkedMessage> which) {
        Objects.requireNonNull(which, "which");
        return inAll(domain -> new Walk(domain, which, Long.MAX_VALUE,
                found -> number(domain, new Request(verb, found.stream().mapToLong(ListedMessage::number).toArray())))
                .begin()
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        cause(failure) instanceof KayException known ? KayException.inDoubt(known) : failure)),
                AllParkedMessages::sum);
    }

    private static long sum(List<Long> counts) {
        return counts.stream().mapToLong(Long::longValue).sum();
    }

    private static Matcher parse(String id) {
        Matcher parts = ID.matcher(id);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + Text.line(id, 40) + "' is not the id of a parked message; use one"
                    + " from their list, such as 0-1767225600000000");
        }
        return parts;
    }

    private List<Integer> domainOf(Matcher id) {
        return domains().stream().filter(domain -> domain == Integer.parseInt(id.group(1))).toList();
    }

    private List<Integer> domains() {
        return Stream
                .concat(Stream.of(registry.domain()), calls == null ? Stream.empty() : registry.others().all().stream())
                .filter(domain -> !registry.fronts().contains(domain))
                .sorted()
                .toList();
    }

    private <T, R> CompletableFuture<R> inAll(Function<Integer, CompletableFuture<T>> part,
            Function<List<T>, R> together) {
        return in(domains(), part, together);
    }

    /** The result waits for all domains, even if one has failed. */
    private <T, R> CompletableFuture<R> in(List<Integer> domains, Function<Integer, CompletableFuture<T>> part,
            Function<List<T>, R> together) {
        CompletableFuture<R> result = results.of("the parked messages of the domains " + domains, List.of());
        List<CompletableFuture<T>> parts = domains.stream().map(part).toList();
        UserCode.whenDone(CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new)), (_, failure) -> {
            if (failure == null) {
                result.complete(together.apply(parts.stream().map(CompletableFuture::join).toList()));
            } else {
                result.completeExceptionally(cause(failure));
            }
        });
        return result;
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    /** Goes through the messages that one domain had when it began. Each step begins the next one. */
    private final class Walk {

        private final int domain;
        private final Predicate<? super ParkedMessage> which;
        private final long enough;
        private final Function<List<ListedMessage>, CompletableFuture<Long>> action;
        private final CompletableFuture<Long> result = new CompletableFuture<>();
        private long newest = Long.MAX_VALUE;
        private long sum;

        Walk(int domain, Predicate<? super ParkedMessage> which, long enough,
                Function<List<ListedMessage>, CompletableFuture<Long>> action) {
            this.domain = domain;
            this.which = which;
            this.enough = enough;
            this.action = action;
        }

        CompletableFuture<Long> begin() {
            readAfter(Long.MIN_VALUE);
            return result;
        }

        private void readAfter(long number) {
            var _ = page(domain, number, PAGE).thenCompose(this::handle).exceptionally(result::completeExceptionally);
        }

        private CompletableFuture<Boolean> handle(Page page) {
            newest = Math.min(newest, page.newest());
            List<ListedMessage> found =
                    listed(domain, page).stream().filter(one -> one.number() <= newest && which.test(one)).toList();
            long last = page.entries().isEmpty() ? newest : page.entries().getLast().number();
            return (found.isEmpty() ? CompletableFuture.completedFuture(0L) : action.apply(found)).thenApply(count -> {
                sum += count;
                if (last >= newest || sum >= enough) {
                    return result.complete(sum);
                }
                readAfter(last);
                return false;
            });
        }
    }

    private List<ListedMessage> listed(int domain, Page page) {
        return page.entries()
                .stream()
                .map(entry -> new ListedMessage(domain, entry, page.stackTraces().getOrDefault(entry.digest(), ""),
                        codecs))
                .toList();
    }

    private CompletableFuture<Page> page(int domain, long after, int limit) {
        return call(domain, new Request(Verb.LIST, after, limit), Page::read, Page.EMPTY);
    }

    private CompletableFuture<Long> number(int domain, Request request) {
        return call(domain, request, DataInputStream::readLong, 0L);
    }

    /**
     * Completes on a thread that may run users' code.
     *
     * @param none the response of a domain that parks nothing
     */
    private <T> CompletableFuture<T> call(int domain, Request request, Bytes.Reader<T> reader, T none) {
        if (domain == registry.domain() && own == null) {
            return CompletableFuture.completedFuture(none);
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        UserCode.whenDone(
                domain == registry.domain() && own != null ? own.answer(request.bytes())
                        : Objects.requireNonNull(calls).call(domain, ParkedProtocol.SERVICE, request.bytes(), TIMEOUT),
                (response, failure) -> callbacks.run(() -> UserCode.complete(result, UserCode.call(() -> {
                    if (response != null) {
                        return Bytes.parse(response, in -> {
                            String problem = in.readUTF();
                            if (!problem.isEmpty()) {
                                throw failed(domain, request, problem);
                            }
                            return reader.read(in);
                        });
                    }
                    Throwable cause = cause(Objects.requireNonNull(failure));
                    if (cause instanceof DomainCallException call
                            && call.reason() == DomainCallException.Reason.UNSUPPORTED) {
                        return none;
                    }
                    throw failed(domain, request, String.valueOf(Text.message(cause)));
                }))));
        return result;
    }

    private static InspectionException failed(int domain, Request request, String problem) {
        InspectionException failure =
                new InspectionException("Domain " + domain + " did not answer about its parked messages: " + problem);
        return request.verb() == Verb.RETRY || request.verb() == Verb.DROP ? KayException.inDoubt(failure) : failure;
    }
}
