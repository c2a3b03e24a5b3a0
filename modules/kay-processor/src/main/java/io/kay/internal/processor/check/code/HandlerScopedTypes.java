package io.kay.internal.processor.check.code;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.model.OnlineMigration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Tells which types have objects that are valid only in the handler call that got them. */
public record HandlerScopedTypes(Mirrors mirrors) {

    private static final List<ClassName> KNOWN = Stream
            .of("World", "Reply", "IntList", "LongList", "DoubleList", "IdList", "RecordList", "LongMap", "IdMap",
                    "TextList", "TextMap", "External", "Alarm")
            .map(name -> ClassName.get("io.kay", name))
            .toList();

    /** Whether a value of the type cannot be kept. */
    boolean contains(@Nullable TypeMirror type) {
        if (type == null || (type.getKind() != TypeKind.DECLARED && type.getKind() != TypeKind.TYPEVAR)) {
            return false;
        }
        TypeMirror erased = mirrors.types().erasure(type);
        return erased.getKind() == TypeKind.DECLARED
                && ((isActor(mirrors.element(erased)) && !mirrors.isPlain(mirrors.element(erased)))
                        || KNOWN.stream().anyMatch(known -> isA(erased, known)));
    }

    private boolean isA(TypeMirror type, ClassName name) {
        return mirrors.as(type, name).isPresent();
    }

    /** Whether {@code this} in a class is an actor. It is so in traits too, and in classes with handlers to inherit. */
    boolean isActor(TypeElement type) {
        return isA(mirrors.types().erasure(type.asType()), Names.ACTOR) || mirrors.has(type, Names.ACTOR_TRAIT)
                || mirrors.isPlain(type)
                || ElementFilter.methodsIn(type.getEnclosedElements()).stream().anyMatch(this::isHandler);
    }

    /** Whether a method handles a message, a birth or an alarm, or is an online migration. */
    boolean isHandler(Element method) {
        return Stream.of(Names.RECEIVE, Names.SPAWN, Names.ON_ALARM).anyMatch(marker -> mirrors.has(method, marker))
                || (method instanceof ExecutableElement marked && OnlineMigration.of(mirrors, marked).isPresent());
    }

    /** A class and what it inherits from. */
    Set<TypeElement> hierarchy(TypeElement type) {
        return mirrors.hierarchy(type);
    }
}
