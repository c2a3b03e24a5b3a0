package io.kay.internal.processor.read;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Javac;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Tells whether reading the components of a record runs code of users: their own accessors, or their own lists, maps and
 * numbers. A record without a syntax tree counts as such: it comes from a class file, or the compiler is not javac.
 */
public final class UserAccessors {

    /** What a class of a user can extend or implement, and its values still be components. */
    private static final List<ClassName> OPEN = List.of(Names.LIST, Names.MAP, Names.BIG_DECIMAL);

    private final Mirrors mirrors;
    private final @Nullable Trees trees;

    public UserAccessors(Mirrors mirrors, ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.trees = Javac.trees(environment);
    }

    /** Whether a record has one, however deep. */
    boolean isIn(TypeElement record) {
        return isIn(record, new HashSet<>());
    }

    private boolean isIn(TypeElement record, Set<TypeElement> seen) {
        if (!seen.add(record)) {
            return false;
        }
        if (trees == null || trees.getTree(record) == null) {
            return true;
        }
        for (RecordComponentElement component : record.getRecordComponents()) {
            // The tree of an accessor that the compiler adds is part of no class.
            if (trees.getTree(component.getAccessor()) != null || isIn(component.asType(), seen)) {
                return true;
            }
        }
        return false;
    }

    private boolean isIn(TypeMirror type, Set<TypeElement> seen) {
        if (type instanceof ArrayType array) {
            return isIn(array.getComponentType(), seen);
        }
        if (type.getKind() != TypeKind.DECLARED) {
            return false;
        }
        TypeElement declared = mirrors.element(type);
        if (mirrors.is(declared, Names.ID)) {
            return false;
        }
        return OPEN.stream().anyMatch(open -> mirrors.is(declared, open))
                || (mirrors.isRecord(declared) && isIn(declared, seen))
                || ((DeclaredType) type).getTypeArguments().stream().anyMatch(argument -> isIn(argument, seen));
    }
}
