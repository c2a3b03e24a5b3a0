package io.kay.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** One handler call of a seeded program: how it comes about, which calls it causes, and how it ends. */
final class Call {

    static final int PERFORMERS = 4;
    private static final int DEPTH = 3;
    private static final int ALWAYS = Integer.MAX_VALUE;

    /** The effect by which a call comes about. Those up to {@link #REQUEST} also come from outside. */
    enum Way {
        SEND,
        SEND_BY_ID,
        BROADCAST,
        ENTRY,
        BIRTH_WITH_MESSAGE,
        ASK,
        ASK_BY_ID,
        COLLECT,
        FIND_OR_SPAWN,
        TRY_SPAWN,
        BIRTH_WITH_QUESTION,
        REQUEST,
        /** Enough messages to fill several blocks. */
        MANY_SENDS,
        SPAWN,
        /** Enough births to use up a range of ids. */
        MANY_SPAWNS,
        TIMER,
        NAMED_TIMER,
        /** Cancels a named timer that its own call has set, so that it never comes about. */
        CANCELLED_TIMER,
        /** Its call cancels it. */
        REPEATING_TIMER,
        ALARM,
        OFFLOAD,
        /** A question or request from outside. Its handler passes the handle to a {@link #RELAY}. */
        ANSWERED_LATER,
        RELAY,
        /** The part of one instance in a broadcast or collect. */
        MEMBER,
        /** Sent with a birth, or right after it. */
        FOLLOWER,
        /** Sent by {@code thenSend} or {@code orElseSend}. */
        REPLY;

        boolean isAsked() {
            return compareTo(ASK) >= 0 && compareTo(REQUEST) <= 0;
        }

        /** Whether only its parts run handlers. */
        boolean isGroup() {
            return this == BROADCAST || this == COLLECT || this == MANY_SENDS || this == MANY_SPAWNS || this == OFFLOAD;
        }
    }

    enum Ending {
        THROWS,
        OVERFLOWS_THE_STACK,
        REFUSES,
        ANSWERS_NULL,
        ANSWERS_WHAT_CANNOT_BE_ENCODED
    }

    final int number;
    final Way way;
    /** Whether somebody waits for it, so that kay does not retry it. */
    final boolean asked;
    /** The performer that handles it, unless a birth does. */
    final int recipient;
    final List<Call> effects = new ArrayList<>();
    /** The members of a group, or the follower of a birth, or the relay of a handle. */
    final List<Call> parts = new ArrayList<>();
    /** The calls for a value and for a failure, if a handler gets a reply for it. */
    final List<Call> replies = new ArrayList<>();
    /** How its first attempts end, and how many do. */
    Ending ending = Ending.THROWS;
    int failures;

    private Call(int number, Way way, boolean asked, int recipient) {
        this.number = number;
        this.way = way;
        this.asked = asked;
        this.recipient = recipient;
    }

    boolean hasRequestId() {
        return way == Way.REQUEST || (way == Way.ANSWERED_LATER && number % 2 == 0);
    }

    boolean alwaysFails() {
        return failures == ALWAYS;
    }

    @Override
    public String toString() {
        return "call " + number + " (" + way + (failures == 0 ? "" : ", " + ending)
                + (failures == 0 || alwaysFails() ? "" : " " + failures + " times") + ")";
    }

    /** Draws the calls of one program. */
    static final class Program {

        final List<Call> calls = new ArrayList<>();
        private final SplittableRandom random;

        Program(SplittableRandom random) {
            this.random = random;
        }

        /** A call from outside, with all that follows from it. */
        Call next() {
            List<Way> ways = List.of(Way.values());
            return draw(random.nextInt(7) == 0 ? Way.ANSWERED_LATER
                    : ways.get(random.nextInt(ways.indexOf(Way.REQUEST) + 1)), 0);
        }

        private Call effect(int depth) {
            List<Way> ways = List.of(Way.values());
            Way way = ways.get(random.nextInt(ways.indexOf(Way.OFFLOAD) + 1));
            boolean large = way == Way.MANY_SENDS || way == Way.MANY_SPAWNS;
            return draw(large && depth > 1 ? Way.SEND : way, depth);
        }

        private Call draw(Way way, int depth) {
            Call call = add(way, way.isAsked() || way == Way.ANSWERED_LATER, random.nextInt(PERFORMERS));
            switch (way) {
                case BROADCAST, COLLECT -> {
                    for (int performer = 0; performer < PERFORMERS; performer++) {
                        call.parts.add(fill(add(Way.MEMBER, call.asked, performer), depth + 1, 5));
                    }
                }
                case MANY_SENDS, MANY_SPAWNS -> {
                    for (int i = 0; i < 90; i++) {
                        Call part = add(way == Way.MANY_SENDS ? Way.SEND_BY_ID : Way.SPAWN, false, call.recipient);
                        call.parts.add(random.nextInt(10) == 0 ? fill(part, DEPTH - 1, 2) : part);
                    }
                }
                case BIRTH_WITH_MESSAGE, BIRTH_WITH_QUESTION, SPAWN ->
                    call.parts.add(fill(add(Way.FOLLOWER, call.asked, 0), depth + 1, 3));
                case ANSWERED_LATER ->
                    call.parts.add(fill(add(Way.RELAY, false, random.nextInt(PERFORMERS)), depth + 1, 2));
                default -> {
                    // It is one call.
                }
            }
            if (depth > 0 && (way.isAsked() || way == Way.OFFLOAD)) {
                call.replies.add(fill(add(Way.REPLY, false, random.nextInt(PERFORMERS)), DEPTH, 8));
                call.replies.add(fill(add(Way.REPLY, false, random.nextInt(PERFORMERS)), DEPTH, 8));
            }
            return way.isGroup() || way == Way.REPEATING_TIMER ? call : fill(call, depth, 3);
        }

        private Call add(Way way, boolean asked, int recipient) {
            calls.add(new Call(calls.size(), way, asked, recipient));
            return calls.getLast();
        }

        private Call fill(Call call, int depth, int failsOneIn) {
            for (int i = depth >= DEPTH ? 0 : depth == 0 ? 1 + random.nextInt(3) : random.nextInt(3); i > 0; i--) {
                call.effects.add(effect(depth + 1));
            }
            if (random.nextInt(failsOneIn) == 0) {
                List<Ending> endings = List.of(Ending.values());
                call.ending = endings.get(random.nextInt(returnsAnswer(call) ? endings.size() : 3));
                boolean repeated = call.way == Way.REQUEST && depth == 0;
                boolean endsWithRefusal = call.ending == Ending.REFUSES && (repeated || call.way == Way.SPAWN);
                boolean recovers = (!call.asked || repeated) && !endsWithRefusal && random.nextInt(3) > 0;
                call.failures = recovers || call.way == Way.ALARM ? 1 + random.nextInt(5) : ALWAYS;
            }
            return call;
        }

        private static boolean returnsAnswer(Call call) {
            return switch (call.way) {
                case ASK, ASK_BY_ID, REQUEST -> true;
                case MEMBER, FOLLOWER -> call.asked;
                default -> false;
            };
        }
    }
}
