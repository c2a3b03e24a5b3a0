package io.kay.internal.processor.check.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.tools.Diagnostic;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Names;

/**
 * Finds reads of the system clock and of unseeded random numbers, which a test cannot repeat. It looks
 * into the handlers of one top-level class, and into the methods of that class which they reach.
 */
public final class UnrepeatableCallScanner extends CodeScanner {
    /** With the value {@code ignore}, the advice on clocks and random numbers is left out. Errors stay. */
    public static final String OPTION = "kay.unrepeatable";

    /** If the sender drew the value, a retry would differ from its request and be refused as a conflict. */
    private static final String RANDOM =
            "seed a generator with bits of World.newUuid(), or keep a SeededRandom in a field";
    private static final String UUID = "use World.newUuid()";
    private static final String SECRET = "let the sender put the secret into the message, the same one in each retry";

    private final Trees trees;
    private final HandlerScopedTypes scopedTypes;
    private final AsynchronousCalls asynchronousCalls;
    private final Findings findings;
    private final Map<Element, List<TreePath>> calls = new HashMap<>();
    private final List<Element> handlers = new ArrayList<>();
    /** The calls of the method that is being scanned. */
    private List<TreePath> current = new ArrayList<>();

    public UnrepeatableCallScanner(Trees trees, HandlerScopedTypes scopedTypes, AsynchronousCalls asynchronousCalls,
            Findings findings) {
        this.findings = findings;
        this.trees = trees;
        this.scopedTypes = scopedTypes;
        this.asynchronousCalls = asynchronousCalls;
    }

    @Override
    public void check(TreePath type) {
        scan(type, null);
        Set<Element> seen = new HashSet<>();
        handlers.forEach(handler -> follow(handler, seen));
    }

    private void follow(Element method, Set<Element> seen) {
        if (!seen.add(method)) {
            return;
        }
        for (TreePath call : calls.getOrDefault(method, List.of())) {
            if (trees.getElement(call) instanceof ExecutableElement callee) {
                Optional<String> alternative = alternative(callee);
                if ((alternative.isPresent() || calls.containsKey(callee)) && !isExempt(call)) {
                    alternative.ifPresent(remedy -> trees.printMessage(Diagnostic.Kind.WARNING, name(callee)
                            + " in a handler gives another result each time, and tests cannot control it; " + remedy
                            + ", or add " + findings.waiver(), call.getLeaf(), call.getCompilationUnit()));
                    follow(callee, seen);
                }
            }
        }
    }

    static Optional<String> alternative(ExecutableElement callee) {
        String name = Members.declaring(callee).getQualifiedName() + "." + callee.getSimpleName();
        boolean bare = callee.getParameters().isEmpty();
        if (name.startsWith("java.time.") && name.endsWith(".now")) {
            // A clock that is passed in may be one that tests control.
            return bare || !callee.getParameters().getFirst().asType().toString().equals("java.time.Clock")
                    ? Optional.of(insteadOfNow(Members.declaring(callee).getSimpleName().toString(), bare))
                    : Optional.empty();
        }
        return Optional.ofNullable(switch (name) {
            case "java.lang.System.currentTimeMillis" -> "use World.now().toEpochMilli()";
            case "java.lang.System.nanoTime" -> "use World.nanoTime()";
            case "java.time.Clock.systemUTC", "java.time.Clock.systemDefaultZone", "java.time.Clock.system",
                    "java.time.InstantSource.system", "java.util.Calendar.getInstance" ->
                "use World.now()";
            case "java.util.Date.<init>", "java.util.GregorianCalendar.<init>" -> bare ? "use World.now()" : null;
            case "java.util.UUID.randomUUID" -> UUID;
            case "java.security.SecureRandom.<init>" -> SECRET;
            case "java.lang.Math.random", "java.lang.StrictMath.random",
                    "java.util.concurrent.ThreadLocalRandom.current", "java.util.random.RandomGenerator.getDefault" ->
                RANDOM;
            case "java.util.Random.<init>", "java.util.SplittableRandom.<init>" -> bare ? RANDOM : null;
            case "java.util.Collections.shuffle" -> callee.getParameters().size() == 1 ? RANDOM : null;
            default -> null;
        });
    }

    /** Whether a method that has an {@link #alternative} draws a random value, and does not read the clock. */
    static boolean isRandom(ExecutableElement callee) {
        return alternative(callee).filter(Set.of(RANDOM, SECRET, UUID)::contains).isPresent();
    }

    private static String insteadOfNow(String type, boolean inDefaultZone) {
        return type.equals("Instant") ? "use World.now()"
                : "use " + type + ".from(world.now().atZone(" + (inDefaultZone ? "ZoneId.systemDefault()" : "zone")
                        + ")) with the actor's World";
    }

    static String name(ExecutableElement callee) {
        return (callee.getKind() == ElementKind.CONSTRUCTOR ? "new " + Names.display(Members.declaring(callee))
                : Members.path(callee)) + "()";
    }

    /** Whether a call lies in a declaration that suppresses the warning, or in a function that has no world. */
    private boolean isExempt(TreePath call) {
        for (TreePath path = call; path.getParentPath() != null; path = path.getParentPath()) {
            Tree tree = path.getLeaf();
            boolean declares = tree instanceof VariableTree || tree instanceof MethodTree || tree instanceof ClassTree;
            Element declared = declares ? trees.getElement(path) : null;
            if (declared != null && findings.isSilenced(declared)) {
                return true;
            }
            if ((tree instanceof LambdaExpressionTree || tree instanceof MemberReferenceTree)
                    && trees.getElement(path.getParentPath()) instanceof ExecutableElement taker
                    && asynchronousCalls.describe(taker).isPresent()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public @Nullable Void visitMethod(MethodTree tree, @Nullable Void unused) {
        List<TreePath> outer = current;
        current = new ArrayList<>();
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            calls.put(method, current);
            if (scopedTypes.isHandler(method)) {
                handlers.add(method);
            }
        }
        super.visitMethod(tree, null);
        current = outer;
        return null;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void unused) {
        current.add(getCurrentPath());
        return super.visitMethodInvocation(tree, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree tree, @Nullable Void unused) {
        current.add(getCurrentPath());
        return super.visitNewClass(tree, null);
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree tree, @Nullable Void unused) {
        current.add(getCurrentPath());
        return super.visitMemberReference(tree, null);
    }
}
