package io.kay.internal.processor.check.code;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;
import javax.tools.JavaFileObject;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.MutableTypes;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Tells which uses of a bean or a static field may have an effect that kay cannot undo. The code of a bean is out of
 * sight, so each use counts, unless its type is known to be harmless. Most static fields are constants, so their uses
 * count only if there is a sign of an effect.
 */
record SharedEffects(Mirrors mirrors, SourceIndex source) {

    /** These only compute, read or observe. What kay's own beans send joins the transaction. */
    private static final Pattern HARMLESS = Pattern.compile("io\\.kay\\.(Actors|ActorSystem|reactive\\.\\w+System)"
            + "|java\\.(time\\..*|util\\.(random\\.RandomGenerator|regex\\.Pattern|logging\\.Logger|Comparator"
            + "|ResourceBundle)|lang\\.(System\\.Logger|Class)|nio\\.(charset\\.Charset|file\\.Path)|security\\.Key)"
            + "|org\\.(slf4j|apache\\.(commons\\.logging|logging\\.log4j)|jboss\\.logging)\\.Log(ger)?"
            + "|io\\.(micrometer|opentelemetry)\\..*|(com\\.fasterxml|tools)\\.jackson\\.databind\\.Object\\w+"
            + "|jakarta\\.validation\\.Validator|org\\.springframework\\.(security\\..*\\.PasswordEncoder"
            + "|context\\.MessageSource|core\\.(env\\.PropertyResolver|convert\\.ConversionService)"
            + "|util\\.unit\\.DataSize)");
    /** The types through which an application reaches databases, brokers, servers and listeners. */
    private static final Pattern OUTSIDE = Pattern.compile("org\\.springframework\\.("
            + "(jdbc|r2dbc|data|kafka|amqp|jms|pulsar|messaging|web|transaction)\\..*(Operations|Template|Client)"
            + "|jdbc\\..*\\.SimpleJdbc\\w+|data\\.repository\\.Repository|mail\\.MailSender|cloud\\..*\\.StreamBridge"
            + "|context\\.ApplicationEventPublisher|messaging\\.MessageChannel)"
            + "|javax\\.sql\\.DataSource|java\\.net\\.http\\.HttpClient|jakarta\\.persistence\\.EntityManager"
            + "|org\\.jooq\\.DSLContext|org\\.apache\\.kafka\\.clients\\.producer\\.Producer"
            + "|java\\.util\\.concurrent\\.Executor");
    private static final Pattern CONTAINERS = Pattern.compile("java\\.(util\\.(Collection|Map|Optional"
            + "|concurrent\\.atomic\\.\\w+)|lang\\.StringBu(ilder|ffer))");
    /** The methods of containers that have another effect if they run twice. A {@code put} into a cache has not. */
    private static final Pattern ACCUMULATES = Pattern.compile("java\\.(?!.*Set\\.).*(Queue\\.put|\\.((add|offer|poll"
            + "|getAnd(?!Set))\\w*|push|pop|take|remove(First|Last)|merge|compute|append|\\w+AndGet|(in|de)crement"
            + "|accumulate))");
    /** What writes a file, starts a process or opens a connection, and the static entrances of well-known clients. */
    private static final Pattern WRITES = Pattern.compile("java\\.(nio\\.file\\.Files\\.(write\\w*|delete|move"
            + "|copy|create(File|Temp\\w+)|new(OutputStream|BufferedWriter))|io\\.File(Writer|OutputStream)\\.<init>"
            + "|lang\\.(ProcessBuilder\\.start|Runtime\\.exec)|sql\\.DriverManager\\.getConnection"
            + "|net\\.((\\w*URLConnection|Socket)\\.getOutputStream|DatagramSocket\\.send)"
            + "|nio\\.channels\\.\\w*(Socket|Datagram)Channel\\.open)"
            + "|jakarta\\.mail\\.Transport\\.send|com\\.stripe\\.model\\..*\\.create"
            + "|com\\.twilio\\.rest\\..*\\.(creat|updat|delet)[eo]r"
            + "|kong\\.unirest\\.(core\\.)?Unirest\\.(post|put|patch|delete)");
    /** Only a put changes a space. One that this check does not see fails its phase. */
    private static final Pattern SPACE = Pattern.compile("io\\.kay\\.space\\.Space");
    private static final String FACTORIES = "(java\\.net|org\\.springframework)\\..*";
    private static final Pattern EXECUTOR = Pattern.compile("java\\.util\\.concurrent\\.Executor");
    /** javac shows these as fields. */
    private static final Set<String> KEYWORDS = Set.of("this", "super", "class");
    private static final Pattern SERVICES = Pattern.compile("Component|Service|Repository");

    /** Whether a field belongs to no instance, and may refer to something that can change. */
    boolean mayHaveEffects(VariableElement field) {
        return field.getKind() == ElementKind.FIELD && field.getConstantValue() == null
                && !KEYWORDS.contains(field.getSimpleName().toString()) && HandlerFlow.isShared(field);
    }

    /** @param use where the code names the field, or a local variable with its value */
    boolean hasEffect(VariableElement field, TreePath use) {
        TypeMirror type = field.asType();
        if (isCounted(use)) {
            return true;
        } else if (type.getKind() == TypeKind.DECLARED && isA(type, CONTAINERS)
                && ACCUMULATES.matcher(invoked(use)).matches()) {
            return true;
        } else if (isA(type, SPACE)) {
            return invoked(use).endsWith(".put");
        } else if (isHarmless(type, new HashSet<>())) {
            // A record whose method returns nothing is a service, whatever its components are.
            return type.getKind() == TypeKind.DECLARED && mirrors.isRecord(mirrors.element(type)) && isInjected(field)
                    && returnsNothing(use);
        } else if (isInjected(field) || isA(type, OUTSIDE)) {
            return true;
        }
        return !invoked(use).isEmpty() && !invoked(use).startsWith("java.")
                && (!field.getModifiers().contains(Modifier.FINAL) || holdsOutside(type) || returnsNothing(use));
    }

    /**
     * Whether an invocation reaches the outside without a field: it writes a file, starts a process or makes a client.
     * An executor is judged by the code that it is given.
     */
    boolean reachesOutside(TreePath call) {
        return WRITES.matcher(source.callee(call)).matches() || (isMadeAnew(call)
                && source.type(call).filter(type -> isA(type, OUTSIDE) && !isA(type, EXECUTOR)).isPresent());
    }

    /** Whether an abstract method that returns nothing is invoked on what a static method has given. */
    boolean isCommand(TreePath call, ExecutableElement method) {
        return method.getModifiers().contains(Modifier.ABSTRACT) && method.getReturnType().getKind() == TypeKind.VOID
                && !isA(Members.declaring(method).asType(), HARMLESS)
                && HandlerFlow.receiver(call).filter(of -> comesFromStatic(of, new HashSet<>())).isPresent();
    }

    private boolean comesFromStatic(TreePath value, Set<Element> seen) {
        Element element = source.element(value);
        if (element instanceof VariableElement variable) {
            return variable.getKind() == ElementKind.LOCAL_VARIABLE && seen.add(variable)
                    && source.values(variable).stream().anyMatch(given -> comesFromStatic(given, seen));
        }
        return !source.callee(value).isEmpty() && element instanceof ExecutableElement method
                && (method.getModifiers().contains(Modifier.STATIC)
                        ? !source.callee(value).matches("java\\.(?!util\\.ServiceLoader).*")
                        : SourceIndex.receiver(value).filter(of -> comesFromStatic(of, seen)).isPresent());
    }

    /** Whether a library's method has an effect, by {@linkplain LibraryCode#reach all that it invokes}. */
    static boolean hasEffect(Set<String> reach) {
        return reach.contains(LibraryCode.COUNTS) || reach.stream()
                .anyMatch(name -> WRITES.matcher(name).matches() || (!name.startsWith("java.util.")
                        && OUTSIDE.matcher(name.substring(0, name.lastIndexOf('.'))).matches()));
    }

    /** Whether a chain of invocations begins with a constructor or a static method of a library. */
    private boolean isMadeAnew(TreePath call) {
        return !source.callee(call).isEmpty() && source.element(call) instanceof ExecutableElement method
                && (method.getKind() == ElementKind.CONSTRUCTOR
                        || (method.getModifiers().contains(Modifier.STATIC) && source.callee(call).matches(FACTORIES))
                        || SourceIndex.receiver(call).filter(this::isMadeAnew).isPresent());
    }

    private boolean returnsNothing(TreePath receiver) {
        return !invoked(receiver).isEmpty()
                && source.element(receiver.getParentPath()) instanceof ExecutableElement method
                && method.getReturnType().getKind() == TypeKind.VOID;
    }

    private static boolean isCounted(TreePath use) {
        return switch (use.getParentPath().getLeaf()) {
            case ArrayAccessTree element when element.getExpression().equals(use.getLeaf()) ->
                isCounted(use.getParentPath());
            case CompoundAssignmentTree change -> change.getVariable().equals(use.getLeaf());
            case UnaryTree change -> change.getKind().name().endsWith("CREMENT");
            default -> false;
        };
    }

    /** The method that is called on an expression, named by the expression's type; empty if there is none. */
    private String invoked(TreePath use) {
        return SourceIndex.selected(use).isEmpty()
                || !(source.element(use.getParentPath()) instanceof ExecutableElement) ? ""
                        : source.type(use)
                                .map(type -> mirrors.types().erasure(type) + "." + SourceIndex.selected(use))
                                .orElse("");
    }

    /** A field that has no initializer beside it gets its value from the constructor. */
    private boolean isInjected(VariableElement field) {
        return !field.getModifiers().contains(Modifier.STATIC) && source.values(field)
                .stream()
                .noneMatch(value -> value.getParentPath().getLeaf() instanceof VariableTree);
    }

    private boolean isHarmless(TypeMirror type, Set<Element> seen) {
        if (type instanceof ArrayType array) {
            return isHarmless(array.getComponentType(), seen);
        } else if (type instanceof WildcardType wildcard) {
            return wildcard.getExtendsBound() != null && isHarmless(wildcard.getExtendsBound(), seen);
        } else if (type.getKind() != TypeKind.DECLARED) {
            return type.getKind() != TypeKind.TYPEVAR;
        }
        TypeElement element = mirrors.element(type);
        List<String> marks = element.getAnnotationMirrors()
                .stream()
                .map(mark -> mark.getAnnotationType().asElement().getSimpleName().toString())
                .toList();
        if (new MutableTypes(mirrors, element).isValue(type) || marks.contains("ConfigurationProperties")
                || (isA(type, HARMLESS) && !isA(type, OUTSIDE))) {
            return true;
        } else if (element.getQualifiedName().toString().startsWith("java.")) {
            return isA(type, CONTAINERS)
                    && ((DeclaredType) type).getTypeArguments().stream().allMatch(each -> isHarmless(each, seen));
        }
        return mirrors.isRecord(element) && marks.stream().noneMatch(SERVICES.asMatchPredicate())
                && (!seen.add(element)
                        || element.getRecordComponents().stream().allMatch(part -> isHarmless(part.asType(), seen)));
    }

    /** Leaves libraries out, as loading what they keep to themselves can make javac warn of missing classes. */
    private boolean holdsOutside(TypeMirror type) {
        return type.getKind() == TypeKind.DECLARED && mirrors.hierarchy(mirrors.element(type))
                .stream()
                .filter(this::hasSource)
                .flatMap(each -> ElementFilter.fieldsIn(each.getEnclosedElements()).stream())
                .anyMatch(field -> isA(field.asType(), OUTSIDE));
    }

    private boolean hasSource(TypeElement type) {
        JavaFileObject file = mirrors.elements().getFileObjectOf(type);
        return file != null && file.getKind() == JavaFileObject.Kind.SOURCE;
    }

    boolean isA(TypeMirror type, Pattern names) {
        return type.getKind() == TypeKind.DECLARED && mirrors.hierarchy(mirrors.element(type))
                .stream()
                .anyMatch(each -> names.matcher(each.getQualifiedName()).matches());
    }
}
