package io.kay.undo;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** What each step of a {@link Doer} does, and what the witnesses have seen. A step without a script does nothing. */
final class Stage implements Doer.Script {

    static final List<String> DONE = List.of("done");
    private static final List<Class<?>> TYPES = List.of(Doer.class, Doer.Account.class, Witness.class);

    final Witness.Notes notes = new Witness.Notes();
    private final Map<Integer, Doer.Script> steps = new ConcurrentHashMap<>();

    @Override
    public List<String> run(int step, World world) {
        Doer.Script script = steps.get(step);
        return script == null ? DONE : script.run(step, world);
    }

    void answers(int step, Doer.Script script) {
        steps.put(step, script);
    }

    void does(int step, Consumer<World> deed) {
        answers(step, (_, world) -> {
            deed.accept(world);
            return DONE;
        });
    }

    /** The step does something, and then throws. */
    void fails(int step, Consumer<World> deed) {
        does(step, deed.andThen(_ -> {
            throw new ArithmeticException("secret");
        }));
    }

    void fails(int step) {
        fails(step, _ -> {});
    }

    ActorTestKitBuilder kit() {
        return ActorTestKit.of(TYPES.toArray(Class<?>[]::new))
                .dependency(Doer.Script.class, this)
                .dependency(Witness.Notes.class, notes);
    }

    ActorSystemBuilder builder() {
        ActorSystemBuilder builder = new ActorSystemBuilder();
        TYPES.forEach(type -> builder.actorType(ActorTypeDefinitions.of(type), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> wanted) {
                return wanted.cast(wanted == Witness.Notes.class ? notes : Stage.this);
            }
        }));
        return builder;
    }
}
