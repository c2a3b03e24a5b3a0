package io.kay.internal.transaction;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.HandlerScan;
import io.kay.internal.dispatch.plain.OnlineMigration;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.transaction.rule.UniqueRule;

/** Tells from their class files which actor types call. One that calls only through another class is found at its first call. */
public final class CallingTypes {

    private static final ClassValue<Boolean> CALLS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.getClassLoader() != null && (ActorClasses.file(type).filter(CallingTypes::namesCall).isPresent()
                    || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                            .anyMatch(this::get));
        }
    };

    private CallingTypes() {}

    public static boolean calls(ActorTypeDefinition<?> type) {
        return CALLS.get(type.type()) || !UniqueRule.of(type).isEmpty() || !OnlineMigration.of(type).isEmpty();
    }

    private static boolean namesCall(ClassModel file) {
        for (PoolEntry entry : file.constantPool()) {
            if (entry instanceof MemberRefEntry member && member.owner().asInternalName().equals("io/kay/World")
                    && HandlerScan.isCall(member.name().stringValue(), member.type().stringValue())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Why a handler counts as calling whatever it does with its {@code World}, as a clause for users. kay calls in its place
     * to claim and free unique values, and for an online migration.
     */
    public static Optional<String> whyKayCalls(ActorTypeDefinition<?> type, int handler) {
        if (!OnlineMigration.of(type).isEmpty()) {
            return Optional.of(type.name() + " has an online migration");
        }
        List<String> unique = UniqueRule.of(type).stream().flatMap(rule -> rule.members().stream()).toList();
        return unique.isEmpty() ? Optional.empty()
                : HandlerScan.whyChanging(type, handler, unique)
                        .map(why -> type.name() + " has @Unique values, and " + why);
    }
}
