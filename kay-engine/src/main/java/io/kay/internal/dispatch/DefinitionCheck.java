package io.kay.internal.dispatch;

import java.util.Arrays;
import java.util.List;

import io.kay.dispatch.StaleDefinitionException;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;

/**
 * Compares generated code with the loaded classes. That code stores an enum as its ordinal and passes the components of a
 * record by position, so against another version of a class it would read wrong values without any error. Any thread.
 */
final class DefinitionCheck {

    /** Each generated class is checked once: queries ask for definitions, and a jar may be replaced while it runs. */
    private static final ClassValue<Mark> CHECKED = new ClassValue<>() {
        @Override
        protected Mark computeValue(Class<?> generated) {
            return new Mark();
        }
    };

    private static final class Mark {
        /** Volatile: set by the first thread whose check passes, read by any. */
        volatile boolean fits;
    }

    private DefinitionCheck() {}

    /** Checks what a generated class records about the classes of its origin, without running it. */
    static void requireRecorded(Class<?> origin, Class<?> generated) {
        CompiledAgainst recorded = generated.getAnnotation(CompiledAgainst.class);
        Mark mark = CHECKED.get(generated);
        if (recorded == null && isGeneratedCodec(generated.getName())) {
            throw ActorTypeDefinitions.otherProcessor(origin, "an older");
        }
        if (recorded == null || mark.fits) {
            return;
        }
        List<String> names = Arrays.stream(recorded.value()).map(CompiledAgainst.Type::name).toList();
        ClassDescription description = new ClassDescription(names);
        for (CompiledAgainst.Type expected : recorded.value()) {
            try {
                compare(origin, expected, Class.forName(expected.name(), false, generated.getClassLoader()),
                        description);
            } catch (ClassNotFoundException | NoClassDefFoundError | IncompatibleClassChangeError e) {
                throw StaleDefinitionException.lacks(origin, e);
            }
        }
        mark.fits = true;
    }

    /** The engine's own codecs are written by hand, some under the names that the processor would give them. */
    private static boolean isGeneratedCodec(String name) {
        return name.endsWith("__Codec") && !name.startsWith("io.kay.");
    }

    private static void compare(Class<?> origin, CompiledAgainst.Type expected, Class<?> loaded,
            ClassDescription description) {
        if (expected.role() == CompiledAgainst.Role.VALUE) {
            List<String> parts = description.parts(loaded);
            if (!parts.equals(List.of(expected.parts()))) {
                throw StaleDefinitionException.differs(origin, loaded, List.of(expected.parts()), parts);
            }
        }
        List<String> before = List.of(expected.declarations());
        List<String> found = description.declarations(loaded, expected.role()).orElse(before);
        if (!found.equals(before)) {
            throw StaleDefinitionException.differs(origin, loaded, without(before, found), without(found, before));
        }
    }

    private static List<String> without(List<String> all, List<String> others) {
        return all.stream().filter(each -> !others.contains(each)).toList();
    }

    /** Checks a definition and its codecs. Each of these may come from another jar. */
    static void require(ActorTypeDefinition<?> definition) {
        requireRecorded(definition.type(), definition.getClass());
        require(definition.handled());
    }

    static void require(List<MessageCodec<?>> codecs) {
        codecs.forEach(codec -> requireRecorded(codec.type(), codec.getClass()));
    }
}
