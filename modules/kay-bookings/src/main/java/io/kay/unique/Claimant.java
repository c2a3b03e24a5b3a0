package io.kay.unique;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorTrait;

/**
 * The trait of an actor type whose instances own {@link Unique} values. Implement {@link #claimed}, and call the other
 * methods in your handlers. The changes of one instance take effect in the order of these calls, after the handler.
 *
 * <h2>Claims and deaths</h2>
 *
 * <p>Each value has a claim, an instance of the type {@code KayClaim} that names the owner. Before kay refuses
 * another instance or answers a search, it has the owner confirm that it still has the value. So a value is free as
 * soon as its owner is dead, however it dies.
 *
 * <p>A claim also asks its owner once a week, and ends if that is dead: 1.7 questions a second for a million values.
 * {@link #freeAll} ends the claims at once. These questions restart the owner's idle time. So with
 * {@code @ExpireWhenIdle}, the weekly question comes only after more than twice that time, in whole weeks. An idle
 * owner may live twice as long because of it.
 *
 * <p>A claim takes 76 bytes off the heap, whatever the length of its value, and the owner 65 more for it. The trait
 * adds 24 bytes to each row, and a change that waits takes about 1 KB. An application without a {@code Claimant} has
 * none of this.
 *
 * <h2>Changed rules and lost claims</h2>
 *
 * <p>After a change of a rule or of its name, all instances must claim again. A dead owner's digest stays for a week or
 * more, unless it has called {@code freeAll}.
 *
 * <p>After a crash without commits, claims and owners go back together, to the snapshot or the journal's end.
 *
 * <p>If a domain is given up, or restored alone from a backup, its claims are lost. Let all instances claim again. The
 * values of a given-up domain's owners are free half a minute after the first attempt to claim them.
 *
 * <p>Claiming again under a changed rule frees the former claim. After you rename a {@code Unique}, also {@code free}
 * the former one.
 *
 * <p>A claim stores a digest of its value, not the text, but a digest can confirm a guess. Its key is the first half of
 * a SHA-256, written as a UUID. It is made from the type, the name and the canonical value, as in {@code
 * Customer.email:ada@example.com}.
 *
 * @deprecated annotate the field with {@link io.kay.transaction.Unique}, under which a refused sign-up has no effect
 */
@Deprecated
@ActorTrait
public interface Claimant extends Owner {

    /**
     * The instance has a new value, in place of its former one: keep it in the state. If this throws, the former stays.
     *
     * <p>An exception other than a refusal gives the caller the status 500. The former value stays. With a
     * journal it is a panic, and skipping that keeps what this method has written.
     *
     * @param name the name of the {@link Unique}
     * @param value as it was typed, without white space around it; empty if the value was freed
     * @param world as for a handler
     * @throws RefusedException to refuse the change
     */
    void claimed(String name, String value, World world);

    /**
     * A change has not taken place, and the former value stays. By default this does nothing.
     *
     * @param name the name of the {@link Unique}
     * @param value what was wanted
     * @param why its reason is a {@link Taken}, an {@link InvalidValue} or that of {@link #claimed}; else it has only a text
     * @param world as for a handler
     */
    default void notClaimed(String name, String value, RefusedException why, World world) {}

    /**
     * Claims a value, in a {@code @Spawn} handler. If that fails, the instance dies. Spawn it by {@link Claims#trySpawn}
     * to learn the outcome.
     *
     * @param unique the kind of value
     * @param value in any spelling
     * @param world of the handler
     * @throws RefusedException with an {@link InvalidValue}, which refuses the birth
     */
    default void claimOrDie(Unique<?> unique, @Nullable String value, World world) {
        new Changes(this, world).claimOrDie(unique, value);
    }

    /**
     * Claims a value, in place of the one that the instance has. {@link #claimed} or {@link #notClaimed} follows.
     *
     * @param unique the kind of value
     * @param value in any spelling
     * @param world of the handler
     */
    default void claim(Unique<?> unique, @Nullable String value, World world) {
        claim(unique, value, Answer.none(), world);
    }

    /**
     * Claims a value, and answers a question with the outcome.
     *
     * @param unique the kind of value
     * @param value in any spelling
     * @param answer gets the value that the instance keeps, or the refusal
     * @param world of the handler
     */
    default void claim(Unique<?> unique, @Nullable String value, Answer<String> answer, World world) {
        new Changes(this, world).claim(unique, value, answer);
    }

    /**
     * Gives up a value. {@link #claimed} follows, with an empty text.
     *
     * @param unique the kind of value
     * @param world of the handler
     */
    default void free(Unique<?> unique, World world) {
        new Changes(this, world).free(unique);
    }

    /**
     * Gives up all values at once and refuses the changes that wait, without a call of {@link #claimed}. It is for a
     * handler that returns {@code Fate.DIE}. A death frees the values anyway, but their claims would take days to go.
     *
     * @param world of the handler
     */
    default void freeAll(World world) {
        new Changes(this, world).freeAll();
    }
}
