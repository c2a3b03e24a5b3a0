package io.kay.engine;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

import io.kay.annotation.ActorType;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.Creation;
import io.kay.internal.dispatch.plain.HandlerScan;
import io.kay.internal.dispatch.plain.OnlineMigration;
import io.kay.internal.dispatch.plain.PlainDefinition;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.subscription.SubscriptionListener;

/**
 * Tells which actor types cannot work under the policy panic. It reads their class files, and those of the classes that
 * get their {@code World}. What it misses fails at its first call.
 */
final class UndoNeeds {

    private static final String WORLD = "io/kay/World";

    private static final ClassValue<Uses> USES = new ClassValue<>() {
        @Override
        protected Uses computeValue(Class<?> type) {
            Uses uses = new Uses();
            ActorClasses.hierarchy(type).forEach(uses::read);
            return uses;
        }
    };

    private UndoNeeds() {}

    /** Why one of some types needs the policy undo, as what follows its name in a sentence. */
    static Optional<String> of(ActorTypeDefinition<?> type, Collection<ActorTypeDefinition<?>> all) {
        Uses uses = USES.get(type.type());
        if (!UniqueRule.of(type).isEmpty()) {
            return Optional.of("has a @Unique field");
        } else if (!OnlineMigration.of(type).isEmpty()) {
            return Optional.of("has an online @Migration");
        } else if (type instanceof PlainDefinition plain && plain.validatesAfterCalls()) {
            return Optional.of("has a constraint on its state or a result");
        } else if (Creation.declaredBy(type).isPresent()) {
            return Optional.of("has a @GeneratedKey field");
        } else if (uses.emits || SubscriptionListener.class.isAssignableFrom(type.type())) {
            return Optional.of("has subscribers");
        } else if (uses.calls) {
            return Optional.of("calls other instances");
        }
        return all.stream()
                .filter(caller -> USES.get(caller.type()).called.contains(type.type().getName()))
                .findFirst()
                .map(caller -> "is called by " + caller.name());
    }

    /** What the code of one actor type does with its world. It does not change once it is read. */
    private static final class Uses {

        private final Set<String> visited = new HashSet<>();
        /** The names of the classes whose instances it calls by a reference. */
        private final Set<String> called = new HashSet<>();
        private boolean emits;
        private boolean calls;

        private void read(Class<?> type) {
            if (type.getClassLoader() != null && visited.add(type.getName())) {
                ActorClasses.file(type).ifPresent(file -> read(type, file));
            }
        }

        private void read(Class<?> type, ClassModel file) {
            boolean callsHere = false;
            for (PoolEntry entry : file.constantPool()) {
                if (entry instanceof MemberRefEntry member) {
                    String owner = member.owner().asInternalName().replace('/', '.');
                    if (member.owner().name().equalsString(WORLD)) {
                        emits |= member.name().equalsString("emit");
                        callsHere |= isCall(member);
                    } else if (member.type().stringValue().contains("L" + WORLD + ";")
                            || owner.startsWith(type.getName() + "$")) {
                        load(owner, type).filter(other -> !other.isAnnotationPresent(ActorType.class))
                                .ifPresent(this::read);
                    }
                }
            }
            if (callsHere) {
                calls = true;
                file.methods().forEach(method -> method.code().ifPresent(this::findCallees));
            }
        }

        /** A reference has a type parameter as its type, so the compiler casts it to the actor type at once. */
        private void findCallees(Iterable<CodeElement> code) {
            boolean afterReference = false;
            for (CodeElement element : code) {
                if (element instanceof TypeCheckInstruction cast && afterReference) {
                    called.add(cast.type().asInternalName().replace('/', '.'));
                }
                if (element instanceof Instruction) {
                    afterReference = element instanceof InvokeInstruction invoke
                            && invoke.owner().name().equalsString(WORLD) && isCall(invoke.method());
                }
            }
        }

        private static boolean isCall(MemberRefEntry member) {
            return HandlerScan.isCall(member.name().stringValue(), member.type().stringValue());
        }

        private static Optional<Class<?>> load(String name, Class<?> user) {
            try {
                return Optional.of(Class.forName(name, false, user.getClassLoader()));
            } catch (ClassNotFoundException | LinkageError _) { // of an optional library, whose code then never runs
                return Optional.empty();
            }
        }
    }
}
