package io.kay.internal.processor.check;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Tells data that can change from what is made for sharing. A library's services, such as a logger or a JSON mapper,
 * have variable fields too. So a class that is not the application's counts only if it holds nothing but data.
 */
public record MutableTypes(Mirrors mirrors, TypeElement actor) {

    private static final Pattern MUTABLE = Pattern.compile("java\\.(util\\.(Date|\\w*Calendar|BitSet|StringJoiner"
            + "|\\w+SummaryStatistics|concurrent\\.(atomic\\.\\w+|Semaphore|CountDownLatch|CompletableFuture))"
            + "|lang\\.String(Builder|Buffer)|sql\\.(Date|Time|Timestamp)|nio\\.\\w+Buffer|text\\.\\w*Format"
            + "|io\\.(ByteArrayOutputStream|StringWriter)|security\\.MessageDigest|awt\\.(Point|Rectangle|Dimension))");
    private static final Pattern VALUES = Pattern.compile("java\\.(lang\\.(String|Boolean|Byte|Short|Character|Integer"
            + "|Long|Float|Double)|math\\.\\w+|time\\.(?!Clock|InstantSource)\\w+|util\\.(UUID|Locale|Currency)"
            + "|net\\.URI)|io\\.kay\\.(Id|KeyAddress)");

    public boolean isMutable(TypeMirror type) {
        return isMutable(type, new HashSet<>());
    }

    private boolean isMutable(TypeMirror type, Set<Element> seen) {
        if (type.getKind() != TypeKind.DECLARED) {
            return type.getKind() == TypeKind.ARRAY;
        }
        TypeElement element = mirrors.element(type);
        if (isValue(type) || mirrors.has(element, Names.ACTOR_TYPE) || !seen.add(element)) {
            return false;
        } else if (isOfJdk(element)) {
            return MUTABLE.matcher(element.getQualifiedName()).matches()
                    || (isCollection(type) && element.getKind().isClass());
        }
        return (root(element).equals(root(actor)) || isData(type))
                && fields(element).anyMatch(field -> !field.getModifiers().contains(Modifier.FINAL)
                        || isMutable(field.asType(), seen) || (isCollection(field.asType()) && mayChange(field)));
    }

    /** Whether the class of a final collection seems to let others change it. Its code may be out of sight. */
    private boolean mayChange(VariableElement collection) {
        TypeElement owner = Members.declaring(collection);
        return !mirrors.isRecord(owner) && !isGiven(collection, mirrors);
    }

    /** Whether a type is a number, a text, a time or the like. */
    public boolean isValue(TypeMirror type) {
        return type.getKind().isPrimitive()
                || (type.getKind() == TypeKind.DECLARED && (mirrors.element(type).getKind() == ElementKind.ENUM
                        || VALUES.matcher(mirrors.element(type).getQualifiedName()).matches()));
    }

    /** Whether the elements of an array or a collection cannot change. */
    public boolean holdsOnlyValues(TypeMirror container) {
        return (container instanceof ArrayType array ? Stream.of(array.getComponentType())
                : container instanceof DeclaredType generic ? generic.getTypeArguments().stream()
                        : Stream.<TypeMirror>empty())
                .noneMatch(element -> isMutable(element) || isCollection(element));
    }

    /** Whether a type consists of values only, and so refers to no service. */
    public boolean isData(TypeMirror type) {
        return isData(type, new HashSet<>());
    }

    private boolean isData(TypeMirror type, Set<Element> seen) {
        if (type instanceof ArrayType array) {
            return isData(array.getComponentType(), seen);
        } else if (isValue(type) || type.getKind() != TypeKind.DECLARED) {
            return isValue(type);
        }
        TypeElement element = mirrors.element(type);
        if (isOfJdk(element)) {
            return (isCollection(type) || MUTABLE.matcher(element.getQualifiedName()).matches())
                    && ((DeclaredType) type).getTypeArguments().stream().allMatch(each -> isData(each, seen));
        }
        return !seen.add(element) || (element.getKind().isClass()
                && !element.getModifiers().contains(Modifier.ABSTRACT)
                && fields(element).allMatch(field -> isData(field.asType(), seen)));
    }

    private Stream<VariableElement> fields(TypeElement type) {
        return mirrors.hierarchy(type)
                .stream()
                .filter(each -> !isOfJdk(each))
                .flatMap(each -> ElementFilter.fieldsIn(each.getEnclosedElements()).stream())
                .filter(field -> !field.getModifiers().contains(Modifier.STATIC));
    }

    public boolean isCollection(TypeMirror type) {
        return type.getKind() == TypeKind.DECLARED
                && mirrors.as(type, ClassName.get(Collection.class)).or(() -> mirrors.as(type, Names.MAP)).isPresent();
    }

    private static boolean isOfJdk(TypeElement type) {
        return type.getQualifiedName().toString().startsWith("java.");
    }

    /** The first two names of a package stand for the application. Unlike its sources, each build has the same. */
    private List<String> root(TypeElement type) {
        return Stream.of(mirrors.packageOf(type).getQualifiedName().toString().split("\\.", -1)).limit(2).toList();
    }

    /** Whether a constructor has a parameter that fits a field. */
    public static boolean isGiven(VariableElement field, Mirrors mirrors) {
        return ElementFilter.constructorsIn(Members.declaring(field).getEnclosedElements())
                .stream()
                .flatMap(constructor -> constructor.getParameters().stream())
                .anyMatch(parameter -> mirrors.types().isAssignable(parameter.asType(), field.asType()));
    }

    /** The error for a final field that holds an object of some type. */
    public static String sharedObject(VariableElement field, TypeMirror type, boolean isPlain, Mirrors mirrors) {
        String name = type.getKind() == TypeKind.DECLARED ? mirrors.element(type).getSimpleName().toString() : "array";
        String declared = mirrors.display(field.asType()) + " " + field.getSimpleName();
        return Members.path(field) + ": instances share this " + (name.isEmpty() ? "object" : name)
                + ", and nothing stores it; for the data of one instance, "
                + (isPlain ? "remove final: `private " + declared + "`" : "declare an abstract accessor")
                + ". If the object is thread-safe and meant for all, write `static final " + declared
                + "`, or inject a bean";
    }
}
