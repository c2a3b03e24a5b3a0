package io.kay.internal.transaction;

import java.util.List;
import java.util.SplittableRandom;

import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.turn.Suspended;

/** What a handler of the seeded runs does. The product and the serial replay both play it, each on its own {@link Self}. */
public record Script(long seed, int depth, Mode mode) {

    static final int KEYS = 7;
    static final List<String> VALUES = List.of("", "ada", "ADA", "bob", "cy", "di", "eve");

    public enum Mode {
        ANY,
        /** It changes nothing. */
        READ,
        /** It never throws, as nobody would hear it. */
        QUIET
    }

    enum Way {
        STEP, BY_ID, ONCE, OPEN, FIRST_USE, END, CHILD
    }

    enum Effect {
        SEND, PUBLISH, TIMER, SPAWN
    }

    interface Caller {

        String call(Way way, String key, Script script);
    }

    interface Self extends Caller {

        String shown();

        long value();

        void change(long value, int edit);

        void rename(boolean mail, String value);

        void emit(Effect effect, String text);

        void wakeLater();
    }

    /** The fault that a script throws on purpose. */
    static final class Bug extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Bug() {
            super("on purpose", null, false, false);
        }
    }

    /** Returns all that it has seen. */
    String play(Self self) {
        SplittableRandom random = new SplittableRandom(seed);
        StringBuilder seen = new StringBuilder(self.shown());
        for (int left = random.nextInt(depth == 0 ? 2 : 1, 5); left > 0; left--) {
            int deed = random.nextInt(100);
            if (random.nextInt(100) < List.of(55, 25, 10, 0).get(depth)) {
                seen.append(call(self, random));
            } else if (mode != Mode.READ) {
                act(self, deed, random, seen.toString());
            }
        }
        return seen.toString();
    }

    private void act(Self self, int deed, SplittableRandom random, String seen) {
        if (deed < 50) {
            self.change(self.value() * 31 + seen.hashCode(), random.nextInt(8));
        } else if (deed < 70) {
            self.emit(Effect.values()[random.nextInt(4)], "effect " + seen);
        } else if (mode == Mode.QUIET) {
            return;
        } else if (deed < 72) {
            self.wakeLater();
        } else if (deed < 86) {
            self.rename(random.nextBoolean(), VALUES.get(random.nextInt(VALUES.size())));
        } else if (deed < 98) {
            throw new RefusedException(seen);
        } else {
            throw new Bug();
        }
    }

    /** The script of a lambda, which has no state. */
    String playCalls(Caller caller) {
        SplittableRandom random = new SplittableRandom(seed);
        return call(caller, random) + call(caller, random) + call(caller, random);
    }

    private String call(Caller caller, SplittableRandom random) {
        boolean reads = mode == Mode.READ || random.nextInt(4) == 0;
        Way way = reads || random.nextBoolean() ? Way.values()[random.nextInt(2)]
                : Way.values()[random.nextInt(Way.values().length)];
        int key = random.nextInt(way == Way.END || way == Way.OPEN ? KEYS - 3 : 0, KEYS);
        Script script = way == Way.ONCE ? new Script(random.nextInt(3), 3, Mode.ANY)
                : new Script(random.nextLong(), depth + 1, reads ? Mode.READ : Mode.ANY);
        boolean catches = random.nextInt(4) > 0 || mode == Mode.QUIET;
        boolean swallows = random.nextInt(8) == 0;
        try {
            return "(" + caller.call(way, "k" + key, script) + ")";
        } catch (RefusedException | NoSuchInstanceException | KeyTakenException | IllegalStateException
                | HandlerFailedException | Bug e) {
            String why = e instanceof RefusedException ? e.getMessage()
                    : e instanceof Bug ? "HandlerFailedException" : e.getClass().getSimpleName();
            if (!catches) {
                throw new RefusedException("no: " + why);
            }
            return "[" + why + "]";
        } catch (Suspended signal) {
            if (!swallows) {
                throw signal;
            }
            return "swallowed";
        }
    }
}
