package io.kay.internal.dispatch.plain;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.World;
import io.kay.plain.AnswersLater;

/** One run of a method with {@link AnswersLater}. Generated code offers the handle through it, on the handler's thread. */
public final class LateCall<R> {

    private final CallingWorld world;
    private final Answer<R> handle;
    private final @Nullable R blank;
    private boolean taken;

    /**
     * Offers the handle to the handler that runs with this world, until {@link #end}.
     *
     * @param blank null, or the zero of a primitive result, so that the method can unbox what it gets
     */
    public LateCall(World world, Answer<R> handle, @Nullable R blank) {
        this.world = (CallingWorld) world;
        this.handle = handle;
        this.blank = blank;
        this.world.lateCall = this;
    }

    Answer<R> take() {
        taken = true;
        return handle;
    }

    @Nullable
    R blank() {
        return blank;
    }

    /** The method has returned. Its result is the answer, unless it has taken the handle. */
    public void returned(R result) {
        if (!taken) {
            world.answer(handle, result);
        }
    }

    public void end() {
        world.lateCall = null;
    }
}
