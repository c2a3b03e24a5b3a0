package io.kay.benchmarks.jpa;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Makes the requests for one service, and checks each answer: it must show all that was acknowledged before its request,
 * and nothing that was never sent. Any thread may use it.
 */
final class Requests {

    /** The predicate gets the body of an answer with status 200, and says whether it is right. */
    record Request(String line, String json, Predicate<String> accepts) {}

    static final int LISTED = 20;

    private final AtomicIntegerArray sentEdits;
    private final AtomicIntegerArray acknowledgedEdits;
    private final AtomicInteger sentArticles;
    private final AtomicInteger newestAcknowledged;

    Requests(int articles) {
        sentEdits = new AtomicIntegerArray(articles);
        acknowledgedEdits = new AtomicIntegerArray(articles);
        sentArticles = new AtomicInteger(articles);
        newestAcknowledged = new AtomicInteger(articles - 1);
    }

    Request next(Mix mix) {
        if (mix == Mix.NOTHING) {
            return new Request("GET /nothing", "", String::isEmpty);
        }
        boolean writes = ThreadLocalRandom.current().nextInt(100) < mix.percentWrites;
        if (mix == Mix.NEWEST) {
            return writes ? publish() : newest();
        }
        int id = ThreadLocalRandom.current().nextInt(sentEdits.length());
        return writes ? edit(id) : read(id);
    }

    Request read(int id) {
        int acknowledged = acknowledgedEdits.get(id);
        return new Request("GET /articles/" + id, "", answer -> {
            int revision = numberAfter("\"revision\":", answer, 0);
            int edit = numberAfter("\"body\":\"", answer, 0); // not the revision if two edits have overtaken each other
            return numberAfter(Texts.TITLE, answer, 0) == id && revision >= acknowledged
                    && Math.max(revision, edit) <= sentEdits.get(id) && Integer.signum(edit) == Integer.signum(revision)
                    && answer.endsWith(Texts.body(id, edit) + "\"}");
        });
    }

    Request edit(int id) {
        String body = Texts.body(id, sentEdits.incrementAndGet(id));
        return new Request("PUT /articles/" + id, "{\"body\":\"" + body + "\"}", answer -> {
            acknowledgedEdits.incrementAndGet(id);
            return answer.isEmpty();
        });
    }

    Request publish() {
        int number = sentArticles.getAndIncrement();
        Blog.Draft draft = Texts.draft(number);
        return new Request("POST /articles", "{\"title\":\"" + draft.title() + "\",\"published\":\"" + draft.published()
                + "\",\"body\":\"" + draft.body() + "\"}", answer -> {
                    newestAcknowledged.accumulateAndGet(number, Math::max);
                    return Long.parseLong(answer) >= Blog.FIRST_GENERATED_ID;
                });
    }

    Request newest() {
        int acknowledged = newestAcknowledged.get();
        return new Request("GET /articles", "", answer -> {
            int listed = 0;
            int previous = sentArticles.get();
            for (int at = answer.indexOf('{'); at >= 0; at = answer.indexOf('{', at + 1)) {
                int number = numberAfter(Texts.TITLE, answer, at);
                if (number < 0 || number >= previous) {
                    return false;
                }
                previous = number;
                listed++;
            }
            return listed == LISTED && numberAfter(Texts.TITLE, answer, 0) >= acknowledged;
        });
    }

    /** Checks the final state. An edit that was answered with an error may or may not have taken effect. */
    void checkTotals(long articles, long edits) {
        if (articles != sentArticles.get() || edits < sum(acknowledgedEdits) || edits > sum(sentEdits)) {
            throw new IllegalStateException("The service has " + articles + " articles and " + edits
                    + " edits, but should have " + sentArticles + " and " + sum(acknowledgedEdits) + " to "
                    + sum(sentEdits));
        }
    }

    /** The bytes of the bodies that edits have stored. */
    long changedBytes() {
        return sum(acknowledgedEdits) * Texts.LENGTH;
    }

    private static long sum(AtomicIntegerArray counts) {
        return IntStream.range(0, counts.length()).mapToLong(counts::get).sum();
    }

    /** Returns -1 if the label is missing. */
    private static int numberAfter(String label, String text, int from) {
        int at = text.indexOf(label, from);
        if (at < 0) {
            return -1;
        }
        int number = 0;
        for (at += label.length(); at < text.length() && Character.isDigit(text.charAt(at)); at++) {
            number = 10 * number + (text.charAt(at) - '0');
        }
        return number;
    }
}
