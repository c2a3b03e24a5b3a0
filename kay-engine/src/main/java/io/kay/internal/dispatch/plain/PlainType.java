package io.kay.internal.dispatch.plain;

import java.lang.IllegalArgumentException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.row.form.ValueClass;
import io.kay.value.GeneratedKey;

/** Makes the references and messages of one plain actor class. Any thread. */
public final class PlainType<A> {

    private static final ClassValue<PlainType<?>> OF_CLASSES = new ClassValue<>() {
        @Override
        protected PlainType<?> computeValue(Class<?> type) {
            return new PlainType<>(ActorTypeDefinitions.of(type));
        }
    };

    private final Class<A> type;
    private final PlainDefinition definition;
    private final @Nullable KeyDefinition key;
    private final ActorTypeDefinition<A> actors;
    private final @Nullable GeneratedKey generated;
    private final Reference prototype;
    final StandIn standIn;

    private PlainType(ActorTypeDefinition<A> actors) {
        if (!(actors instanceof PlainDefinition plain)) {
            throw new IllegalArgumentException(
                    actors.name() + " has accessors and no fields, so its methods cannot be called; send it a record");
        }
        this.type = actors.type();
        this.definition = plain;
        this.key = actors.key();
        this.actors = actors;
        this.generated = Creation.declaredBy(actors).orElse(null);
        this.prototype = withoutConstructor(plain.referenceClass());
        this.standIn = new StandIn(type, plain.referenceClass());
    }

    @SuppressWarnings("unchecked") // it was made for this class
    public static <A> PlainType<A> of(Class<A> type) {
        return (PlainType<A>) OF_CLASSES.get(type);
    }

    /** Refuses a plain class that cannot work, or that has more members than the processor has seen. */
    public static void check(ActorTypeDefinition<?> actors) {
        if (!(actors instanceof PlainDefinition plain)) {
            return;
        }
        Set<String> fields = ClassScan.of(actors.type()).fieldNames();
        Set<String> unseen = new TreeSet<>(fields);
        unseen.addAll(plain.fieldNames());
        unseen.removeIf(name -> fields.contains(name) && plain.fieldNames().contains(name));
        for (Method method : plain.referenceClass().getMethods()) {
            if (method.getDeclaringClass().isAssignableFrom(actors.type()) && !method.isBridge()
                    && (method.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0) {
                unseen.add(method.getName() + "()");
            }
        }
        if (!unseen.isEmpty()) {
            throw new IllegalStateException(actors.type().getSimpleName() + " differs in " + String.join(", ", unseen)
                    + " from what kay-processor has seen. Compile it again. If another processor writes that,"
                    + " put it before kay-processor");
        }
        ClassScan.of(actors.type()).requireInitialValues();
    }

    /** A reference has no beans for the constructor. So it is made as deserialization makes objects, and Spring its proxies. */
    private static Reference withoutConstructor(Class<? extends Reference> reference) {
        try {
            return reference.cast(ValueClass.bareConstructor(reference).newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("No reference can be made of " + reference.getName(), e);
        }
    }

    /** A reference to a key, an address or an id, which gives the message of each call and its blank result to a function. */
    A reference(@Nullable Object to, BiFunction<Object, @Nullable Object, @Nullable Object> call) {
        return reference(new ToFunction(to, call));
    }

    /** A reference whose calls are those of the running handler. */
    A referenceIn(CallingWorld world, Object to) {
        return reference(new InHandler(to, world));
    }

    A reference(Reference.Route route) {
        return type.cast(prototype.via$(route));
    }

    /** The message or birth of the one call that a lambda makes. */
    public Object record(@Nullable Object to, Consumer<? super A> lambda) {
        Recorder recorder = new Recorder(to, LambdaCheck.of(lambda.getClass(), false));
        lambda.accept(reference(recorder));
        return recorder.only();
    }

    @SuppressWarnings("unchecked") // the lambda has returned the result of its call
    public <R> Question<A, R> question(Function<? super A, R> lambda) {
        Recorder recorder = new Recorder(null, LambdaCheck.of(lambda.getClass(), true));
        R result;
        try {
            result = lambda.apply(reference(recorder));
        } catch (NullPointerException e) {
            throw recorder.message == null ? e
                    : standIn.misused("unboxes the result of " + name(recorder.only().getClass()), e);
        }
        Message<A> question = message(recorder.only());
        if (!Objects.equals(result, recorder.blank)) {
            throw standIn.misused("returns another value than the result of " + name(question.getClass()), null);
        }
        return (Question<A, R>) question;
    }

    @SuppressWarnings("unchecked") // a reference of this type has made it
    public Question<A, ?> message(Object recorded) {
        if (!(recorded instanceof Question<?, ?> question)) {
            throw new IllegalArgumentException(
                    name(recorded.getClass()) + " creates an instance, and is no message; call it "
                            + (key == null ? "in create" : "on of(key)"));
        }
        return (Question<A, ?>) question;
    }

    /** The birth of an instance without a key: the call of a lambda, or without one the birth of a type that has no {@code @Spawn} method. */
    Spawning<A> spawning(@Nullable Consumer<? super A> lambda) {
        requireNoKey();
        return asSpawning(lambda == null ? definition.firstUse(null) : record(null, lambda));
    }

    @SuppressWarnings("unchecked") // as above
    Spawning<A> asSpawning(@Nullable Object recorded) {
        return birth(recorded, Spawning.class);
    }

    void requireNoKey() {
        if (key != null && generated != null) {
            throw new IllegalArgumentException(type.getSimpleName() + " has a generated key; give create "
                    + key.type().getSimpleName() + ".class before the lambda, and it returns the key");
        } else if (key != null) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " has a key, so create does not apply; use of(key)");
        }
    }

    /** Records the call that creates an instance with a generated key. */
    Creation creation(Class<?> keyClass, @Nullable String request, Consumer<? super A> lambda) {
        if (key == null || generated == null) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " has no generated key; annotate a field with @Key and @GeneratedKey");
        } else if (MethodType.methodType(keyClass).wrap().returnType() != key.type()) {
            throw new IllegalArgumentException("The key " + type.getSimpleName() + "." + key.name() + " is no "
                    + keyClass.getSimpleName() + "; give create " + key.type().getSimpleName() + ".class");
        }
        Object blank = Creation.key(key.type(), new UUID(0, 0));
        Object call = record(blank, lambda);
        return new Creation(actors, key.type(), generated.from(),
                definition.firstUse(blank) == null ? birth(call, KeyedSpawning.class) : call, request);
    }

    public <B> B birth(@Nullable Object recorded, Class<B> kind) {
        if (!kind.isInstance(recorded)) {
            throw new IllegalArgumentException((recorded == null ? "This" : name(recorded.getClass())) + " creates no "
                    + type.getSimpleName() + "; give a lambda that calls a @Spawn method");
        }
        return kind.cast(recorded);
    }

    /** The birth that goes with each call to a key; null if calls create nobody, as those to an id or an address never do. */
    @SuppressWarnings("unchecked") // as above
    @Nullable
    public KeyedSpawning<A> firstUse(Object to) {
        return to instanceof Id || to instanceof KeyAddress ? null
                : (KeyedSpawning<A>) definition.firstUse(address(to).key());
    }

    /** A key is often part of a request, whose client should hear that it is missing. */
    Object present(@Nullable Object to) {
        if (to == null) {
            throw missing();
        }
        return to;
    }

    InvalidIdException missing() {
        return new InvalidIdException((key == null ? "id" : key.name()) + " is missing");
    }

    KeyAddress<A> address(Object to) {
        Object value = to instanceof KeyAddress<?> address && address.type() == type ? address.key()
                : present(to);
        if (key == null) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " has no key; give an Id, or annotate a field with @Key");
        } else if (value instanceof Integer small && key.type() == Long.class) {
            return new KeyAddress<>(type, small.longValue());
        } else if (!key.type().isInstance(value)) {
            throw new IllegalArgumentException(
                    "The key " + type.getSimpleName() + "." + key.name() + " is of type " + key.type().getSimpleName()
                            + ", not " + value.getClass().getSimpleName() + "; give such a key, or an Id");
        }
        return new KeyAddress<>(type, value);
    }

    /** The key that the call of a {@code @Spawn} method gives its instance. */
    Object keyOfBirth(@Nullable Object to) {
        if (to == null || to instanceof Id) {
            throw new IllegalArgumentException(
                    "A new " + type.getSimpleName() + " needs a key; call its @Spawn method on of(key)");
        }
        return address(to).key();
    }

    IllegalArgumentException twoCalls(Class<?> first, Class<?> second) {
        return new IllegalArgumentException("The lambda calls " + name(first) + " and " + name(second)
                + ", but stands for one message; make one call in each lambda");
    }

    IllegalArgumentException noCall() {
        return new IllegalArgumentException(
                "The lambda calls no method of its " + type.getSimpleName() + "; make one call on its parameter");
    }

    String name(Class<?> message) {
        String record = message.getSimpleName();
        return type.getSimpleName() + "." + Character.toLowerCase(record.charAt(0)) + record.substring(1);
    }

    /** The route to one instance. It equals those with the same key or the same id, as entities do. */
    private abstract class Addressed implements Reference.Route {

        final @Nullable Object to;

        Addressed(@Nullable Object to) {
            this.to = to;
        }

        @Override
        public Object key() {
            return keyOfBirth(to);
        }

        private @Nullable Object target() {
            return to == null || to instanceof Id ? to : address(to);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof PlainType<?>.Addressed that && Objects.equals(target(), that.target());
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(target());
        }
    }

    private final class ToFunction extends Addressed {

        private final BiFunction<Object, @Nullable Object, @Nullable Object> call;

        ToFunction(@Nullable Object to, BiFunction<Object, @Nullable Object, @Nullable Object> call) {
            super(to);
            this.call = call;
        }

        @Override
        public @Nullable Object call(Object message, @Nullable Object blank) {
            return call.apply(message, blank);
        }
    }

    /** It has a class of its own, as a compiler directive cannot name a lambda. */
    private final class InHandler extends Addressed {

        private final CallingWorld world;

        InHandler(Object to, CallingWorld world) {
            super(to);
            this.world = world;
        }

        @Override
        public @Nullable Object call(Object message, @Nullable Object blank) {
            return world.invokePlain(PlainType.this, Objects.requireNonNull(to),
                    world.checks().checkedInHandler(message));
        }
    }

    private final class Recorder extends Addressed {

        private final LambdaCheck check;
        private @Nullable Object message;
        private @Nullable Object blank;
        /** It counts even if the lambda catches it. */
        private @Nullable IllegalArgumentException refusal;

        Recorder(@Nullable Object to, LambdaCheck check) {
            super(to);
            this.check = check;
        }

        @Override
        public @Nullable Object call(Object called, @Nullable Object result) {
            if (refusal == null) {
                refusal = message != null ? twoCalls(message.getClass(), called.getClass())
                        : check.refusal(standIn, called.getClass(), PlainType.class);
            }
            if (refusal != null) {
                throw refusal;
            }
            message = called;
            blank = result;
            return result;
        }

        Object only() {
            if (refusal != null) {
                throw refusal;
            } else if (message == null) {
                throw noCall();
            }
            return message;
        }
    }
}
