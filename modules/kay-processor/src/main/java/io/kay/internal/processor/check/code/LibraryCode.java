package io.kay.internal.processor.check.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeMirror;
import javax.tools.JavaFileObject;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;

/**
 * Reads from class files what a method of a library or of another module does. It follows static methods, constructors
 * and lambdas, and the methods of those classes of which the code makes an object.
 */
public final class LibraryCode {

    /** Stands among the invoked methods if the code adds to a static number or list, and makes no use of the result. */
    static final String COUNTS = "a static counter";

    private static final Pattern NOT_FOLLOWED = Pattern.compile("(java|jdk|sun|io/kay)/.*");
    /** Their objects only compute or observe, but could be configured to write a file. */
    private static final Pattern HARMLESS_OBJECTS = Pattern.compile("(org/(slf4j|apache/(commons/)?logging"
            + "|jboss/logging|hibernate/validator|springframework/(core|util|beans|expression|format|validation))"
            + "|ch/qos/logback|io/(micrometer|opentelemetry)|(com/fasterxml|tools)/jackson)/.*");
    private static final Pattern HOLDER = Pattern.compile(".*(Context|Holder)\\w*");
    private static final int MOST_METHODS = 3000;
    private static final Pattern COUNTERS =
            Pattern.compile("java/util/(concurrent/atomic/\\w+|[\\w/]*(List|Queue|Deque))");
    private static final Pattern ADDS = Pattern.compile("(?i).*(add|offer|crement|accumulate).*");
    private static final Set<Opcode> SUMS = Set.of(Opcode.IADD, Opcode.LADD, Opcode.ISUB, Opcode.LSUB);

    private final Mirrors mirrors;
    private final Map<String, Optional<ClassModel>> classes = new HashMap<>();
    private final Map<String, Set<String>> supertypes = new HashMap<>();
    private final Map<List<Object>, Reach> known = new HashMap<>();

    /**
     * What a method does.
     *
     * @param invoked the method itself and all that it invokes, named as {@code java.nio.file.Files.write}
     * @param made the internal names of the classes of which it makes an object, or takes one from a static field
     * @param isFollowed whether its own code was found
     */
    record Reach(Set<String> invoked, Set<String> made, boolean isFollowed) {}

    private record VirtualCall(String owner, String name, String parameters) {}

    public LibraryCode(Mirrors mirrors) {
        this.mirrors = mirrors;
    }

    /** Whether the class of a method is compiled already. Of the JDK and kay, only static methods are of interest. */
    static boolean isOfLibrary(Mirrors mirrors, ExecutableElement method) {
        TypeElement type = Members.declaring(method);
        JavaFileObject file = method.getModifiers().contains(Modifier.STATIC)
                || !NOT_FOLLOWED.matcher(type.getQualifiedName().toString().replace('.', '/')).matches()
                        ? mirrors.elements().getFileObjectOf(type)
                        : null;
        return file != null && file.getKind() == JavaFileObject.Kind.CLASS;
    }

    /** The classes of which some calls make objects, also those that only a method of such an object makes. */
    Set<String> madeBy(List<ExecutableElement> methods) {
        Set<String> made = new HashSet<>();
        for (int before = -1; before < made.size();) {
            before = made.size();
            methods.forEach(method -> made.addAll(reach(method, made).made));
        }
        return made;
    }

    /** As {@link #reach}, if the receiver may also be of the class that declares the method, as a bean is. */
    Reach reachOfAny(ExecutableElement method, Set<String> made) {
        Set<String> receivers = new HashSet<>(made);
        receivers.add(internalName(Members.declaring(method).asType()));
        return reach(method, receivers);
    }

    /** @param made the classes that the receiver, and the objects within it, may have */
    Reach reach(ExecutableElement method, Set<String> made) {
        boolean isConstructor = method.getKind() == ElementKind.CONSTRUCTOR;
        boolean isVirtual = !isConstructor && !method.getModifiers().contains(Modifier.STATIC);
        return known.computeIfAbsent(List.of(method, isVirtual ? Set.copyOf(made) : Set.of()), _ -> {
            String owner = internalName(Members.declaring(method).asType());
            String parameters = method.getParameters()
                    .stream()
                    .map(parameter -> descriptor(mirrors.types().erasure(parameter.asType())))
                    .collect(Collectors.joining("", "(", ")"));
            if (load(owner).isEmpty() && !NOT_FOLLOWED.matcher(owner).matches()) {
                classes.put(owner, asFoundByCompiler(Members.declaring(method)));
            }
            Walk walk = new Walk();
            if (isVirtual) {
                made.forEach(walk::make);
                walk.dispatch(new VirtualCall(owner, method.getSimpleName().toString(), parameters));
            } else {
                if (isConstructor) {
                    walk.make(owner);
                }
                walk.invoke(owner, method.getSimpleName().toString(), parameters);
            }
            boolean isFollowed = !walk.entered.isEmpty();
            walk.run();
            return new Reach(walk.reached, walk.made, isFollowed);
        });
    }

    private final class Walk {

        final Set<String> reached = new HashSet<>();
        final Set<String> made = new LinkedHashSet<>();
        final Set<MethodModel> entered = new HashSet<>();
        private final Set<VirtualCall> virtual = new LinkedHashSet<>();
        private final Deque<MethodModel> unread = new ArrayDeque<>();

        void run() {
            for (int count = 0; count < MOST_METHODS && !unread.isEmpty(); count++) {
                read(unread.removeFirst());
            }
        }

        void make(String type) {
            if (!HARMLESS_OBJECTS.matcher(type).matches() && load(type).isPresent() && made.add(type)) {
                virtual.forEach(call -> dispatch(call, type));
            }
        }

        void dispatch(VirtualCall call) {
            if (virtual.add(call)) {
                made.forEach(type -> dispatch(call, type));
            }
        }

        private void dispatch(VirtualCall call, String type) {
            if (supertypes(type).contains(call.owner)) {
                enter(type, call.name, call.parameters);
            }
        }

        void invoke(String owner, String name, String parameters) {
            reached.add(owner.replace('/', '.') + "." + name);
            if (!name.equals("<init>") || !HARMLESS_OBJECTS.matcher(owner).matches()) {
                enter(owner, name, parameters);
            }
        }

        /** Takes the nearest code that a class has or inherits. */
        private void enter(String type, String name, String parameters) {
            supertypes(type).stream()
                    .map(each -> load(each).stream()
                            .flatMap(file -> file.methods().stream())
                            .filter(method -> method.methodName().equalsString(name)
                                    && method.methodType().stringValue().startsWith(parameters)
                                    && !method.flags().has(AccessFlag.ABSTRACT))
                            .toList())
                    .filter(found -> !found.isEmpty())
                    .findFirst()
                    .ifPresent(found -> found.stream().filter(entered::add).forEach(unread::add));
        }

        private void read(MethodModel method) {
            List<Instruction> code = instructions(method);
            List<String> statics = new ArrayList<>();
            for (int i = 0; i < code.size(); i++) {
                switch (code.get(i)) {
                    case FieldInstruction field -> {
                        if (field.opcode() == Opcode.GETSTATIC) {
                            statics.add(field.type().stringValue());
                            takeSingleton(field);
                        } else if (field.opcode() == Opcode.PUTSTATIC && SUMS.contains(code.get(i - 1).opcode())
                                && i >= 3 && !(code.get(i - 3) instanceof StackInstruction)) {
                            reached.add(COUNTS); // unless the code has kept the number before, and so has drawn it
                        }
                    }
                    case NewObjectInstruction object -> make(object.className().asInternalName());
                    case InvokeInstruction call -> {
                        String owner = call.owner().asInternalName();
                        if (COUNTERS.matcher(owner).matches() && ADDS.matcher(call.name()).matches()
                                && isDropped(call, code.get(i + 1)) && statics.contains("L" + owner + ";")
                                && (owner.contains("atomic") || isOnStatic(call, code.subList(0, i)))) {
                            reached.add(COUNTS);
                        }
                        if (!owner.equals("java/lang/ThreadLocal") || isOfHolder(method)) {
                            call(call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE,
                                    owner, call.name().stringValue(), call.type().stringValue());
                        }
                    }
                    case InvokeDynamicInstruction lambda -> lambda.bootstrapArgs().forEach(argument -> {
                        if (argument instanceof DirectMethodHandleDesc body) {
                            String owner = internalName(body.owner());
                            if (body.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
                                make(owner);
                            }
                            call(body.kind().name().endsWith("VIRTUAL"), owner, body.methodName(),
                                    body.lookupDescriptor());
                        }
                    });
                    default -> {}
                }
            }
        }

        private void call(boolean isVirtual, String owner, String name, String type) {
            String parameters = type.substring(0, type.indexOf(')') + 1);
            if (!isVirtual) {
                invoke(owner, name, parameters);
            } else if (!owner.equals("java/lang/Object")) {
                reached.add(owner.replace('/', '.') + "." + name);
                dispatch(new VirtualCall(owner, name, parameters));
            }
        }

        /** The object in a static field is of its declared class, or of one that the initializer of its class makes. */
        private void takeSingleton(FieldInstruction field) {
            String type = field.typeSymbol().isClassOrInterface() ? internalName(field.typeSymbol()) : "java/";
            if (load(type).isPresent()) {
                make(type);
                load(field.owner().asInternalName()).stream()
                        .flatMap(file -> file.methods().stream())
                        .filter(method -> method.methodName().equalsString("<clinit>"))
                        .flatMap(method -> instructions(method).stream())
                        .flatMap(step -> step instanceof NewObjectInstruction object
                                ? Stream.of(object.className().asInternalName())
                                : Stream.empty())
                        .filter(candidate -> supertypes(candidate).contains(type))
                        .forEach(this::make);
            }
        }
    }

    private static List<Instruction> instructions(MethodModel method) {
        return method.code()
                .stream()
                .flatMap(code -> code.elementStream())
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
    }

    /** Libraries also keep a buffer or a format for each thread, so only the name of the class tells a holder. */
    private static boolean isOfHolder(MethodModel method) {
        return method.flags().has(AccessFlag.STATIC)
                && HOLDER.matcher(method.parent().orElseThrow().thisClass().asInternalName()).matches();
    }

    /** Whether a statement begins with a static field of the receiver's type. Methods also fill lists of their own. */
    private static boolean isOnStatic(InvokeInstruction call, List<Instruction> before) {
        int start = before.size();
        while (start > 0 && !endsStatement(before.get(start - 1), before)) {
            start--;
        }
        return start < before.size() && before.get(start) instanceof FieldInstruction field
                && field.opcode() == Opcode.GETSTATIC && field.typeSymbol().equals(call.owner().asSymbol());
    }

    /** A constructor ends one only if it is that of the superclass, and so belongs to no {@code new}. */
    private static boolean endsStatement(Instruction step, List<Instruction> code) {
        return step.opcode().name().matches("POP.?|PUT.*|.STORE.*|IF.*|GOTO|.?RETURN|ATHROW|MONITORENTER")
                || (step instanceof InvokeInstruction call && call.type().stringValue().endsWith(")V")
                        && !(call.name().equalsString("<init>") && code.stream()
                                .anyMatch(other -> other instanceof NewObjectInstruction object
                                        && object.className().equals(call.owner()))));
    }

    /** A class and its superclasses, and then their interfaces. */
    private Set<String> supertypes(String type) {
        return supertypes.computeIfAbsent(type, _ -> {
            List<String> all = new ArrayList<>();
            for (String each = type; each != null; each =
                    load(each).flatMap(ClassModel::superclass).map(ClassEntry::asInternalName).orElse(null)) {
                all.add(each);
            }
            for (int i = 0; i < all.size(); i++) {
                load(all.get(i)).ifPresent(file -> file.interfaces().forEach(each -> all.add(each.asInternalName())));
            }
            return new LinkedHashSet<>(all);
        });
    }

    /** Whoever uses the result draws a number, as a generator of ids does. A gap in those does no harm. */
    private static boolean isDropped(InvokeInstruction call, Instruction next) {
        return call.type().stringValue().endsWith(")V") || next.opcode() == Opcode.POP || next.opcode() == Opcode.POP2;
    }

    /** Bypasses javac's own loading, which warns of each optional dependency that a library lacks. */
    private Optional<ClassModel> load(String name) {
        return NOT_FOLLOWED.matcher(name).matches() ? Optional.empty()
                : classes.computeIfAbsent(name,
                        _ -> mirrors.compiled().read(name + ".class").flatMap(LibraryCode::parse));
    }

    /** A build tool may give javac classes that it shows to no processor by their paths. */
    private Optional<ClassModel> asFoundByCompiler(TypeElement type) {
        try (InputStream in = mirrors.elements().getFileObjectOf(type).openInputStream()) {
            return parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("kay cannot read the class file of " + type + ", and so cannot check"
                    + " the handlers that use it; make a clean build", e);
        }
    }

    private static Optional<ClassModel> parse(byte[] file) {
        try {
            return Optional.of(ClassFile.of().parse(file));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // no JVM could load it either
        }
    }

    private static String internalName(ClassDesc type) {
        return type.descriptorString().substring(1, type.descriptorString().length() - 1);
    }

    private String internalName(TypeMirror type) {
        return mirrors.elements().getBinaryName(mirrors.element(type)).toString().replace('.', '/');
    }

    private String descriptor(TypeMirror type) {
        return switch (type.getKind()) {
            case ARRAY -> "[" + descriptor(((ArrayType) type).getComponentType());
            case DECLARED -> "L" + internalName(type) + ";";
            case BOOLEAN -> "Z";
            case LONG -> "J";
            default -> type.getKind().name().substring(0, 1);
        };
    }
}
