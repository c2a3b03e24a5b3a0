package io.kay.internal.processor.check.code;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;

import com.palantir.javapoet.ClassName;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Refuses code that makes random numbers repeat. A generator is a value in kay: each instance stores its own, and a
 * call carries a copy, which gives the same numbers as the original.
 */
public record CopiedRandomCheck(Mirrors mirrors, SourceIndex source, ActorParts parts, Findings findings)
        implements Check<TreePath> {

    static final String OWN_GENERATOR = "give each instance its own: write `private SeededRandom random;` and"
            + " `@Spawn public void born(SeededRandom random) { this.random = random; }`, and pass `random.split()`";

    private static final String BIRTH_IN_LOOP = "make the birth inside the loop, as in `spawn(birth(it -> ...))`";
    private static final ClassName SPLITTABLE = ClassName.get("java.util", "SplittableRandom");
    private static final String CREATES = Names.SEEDED_RANDOM + ".<init>";
    private static final Pattern DRAWS = Pattern.compile("java\\.(lang\\.(Strict)?Math\\.random|.*Random\\w*\\.next\\w*"
            + "|util\\.UUID\\.randomUUID)|io\\.kay\\.(sim\\.SeededRandom\\.next\\w*|World\\.newUuid)");
    private static final Set<Tree.Kind> REPEATING = Set.of(Tree.Kind.FOR_LOOP, Tree.Kind.ENHANCED_FOR_LOOP,
            Tree.Kind.WHILE_LOOP, Tree.Kind.DO_WHILE_LOOP);

    @Override
    public void check(TreePath type) {
        source.assigned()
                .stream()
                .filter(parts::isState)
                .forEach(field -> source.values(field).forEach(value -> checkSeed(field, value)));
        source.used().forEach(this::checkShared);
        SourceIndex.walk(type, path -> {
            if (path.getLeaf() instanceof MethodInvocationTree || path.getLeaf() instanceof NewClassTree) {
                sender(path).ifPresent(sender -> SourceIndex.arguments(path)
                        .stream()
                        .flatMap(this::generators)
                        .forEach(generator -> checkPassed(generator, path, sender)));
                CallLambdaCheck.recordedBy(path, source, mirrors).forEach(lambda -> checkDrawn(lambda, path));
            }
        });
    }

    private void checkSeed(Element field, TreePath value) {
        source.origins(value)
                .stream()
                .flatMap(this::generators)
                .filter(generator -> inputs(generator).anyMatch(input -> source.callee(input).equals(CREATES))
                        && !mayDiffer(generator, new HashSet<>()))
                .findFirst()
                .ifPresent(_ -> findings.refuse(value, field, Members.path(field) + ": each instance gets this seed, so"
                        + " all draw the same random numbers; " + OWN_GENERATOR + ". Or take the seed from the key"));
    }

    /** Whether a value may depend on the instance, on its call or on chance. Constants and settings do not. */
    private boolean mayDiffer(TreePath value, Set<Element> seen) {
        ValueInputs inputs = new ValueInputs(mirrors, source);
        return inputs(value).anyMatch(input -> inputs.varies(input) || switch (source.element(input)) {
            case VariableElement field when field.getKind().isField() -> !field.getModifiers().contains(Modifier.FINAL)
                    && parts.contains(field.getEnclosingElement());
            case VariableElement variable when variable.getKind() == ElementKind.LOCAL_VARIABLE ->
                source.values(variable).size() != 1 || isCounted(variable);
            case VariableElement parameter -> seen.add(parameter) && mayBePassedOthers(parameter, seen);
            case ExecutableElement method when input.getLeaf() instanceof MethodInvocationTree ->
                source.values(method).isEmpty() && !inputs.isSetting(input)
                        && !source.callee(input).matches("java\\.lang\\..*|io\\.kay\\.sim\\..*|.*\\.get[A-Z]\\w*");
            case null, default -> false;
        });
    }

    private boolean isCounted(Element variable) {
        return source.uses(variable)
                .stream()
                .anyMatch(use -> use.getParentPath().getLeaf().getKind().name().matches(".*(CREMENT|_ASSIGNMENT)")
                        || SourceIndex.selected(use).matches("next.*|split"));
    }

    /** A constructor gets the same for all instances, and a private method what its callers pass. */
    private boolean mayBePassedOthers(VariableElement parameter, Set<Element> seen) {
        if (!(parameter.getEnclosingElement() instanceof ExecutableElement method)
                || !method.getParameters().contains(parameter)) {
            return true;
        } else if (method.getKind() == ElementKind.CONSTRUCTOR && parts.contains(method.getEnclosingElement())) {
            return false;
        }
        int position = method.getParameters().indexOf(parameter);
        return !method.getModifiers().contains(Modifier.PRIVATE) || source.uses(method).stream().anyMatch(use -> {
            List<TreePath> arguments = SourceIndex.arguments(use.getParentPath());
            return position >= arguments.size() || mayDiffer(arguments.get(position), seen);
        });
    }

    private Stream<TreePath> inputs(TreePath value) {
        return new ValueInputs(mirrors, source).of(value).stream();
    }

    /** A generator that is not thread-safe gives two workers the same number now and then. */
    private void checkShared(Element field) {
        boolean isStatic = ValueInputs.isStaticField(field);
        // FinalValueCheck refuses a final field whose generator the class makes itself.
        boolean isBean = field.getKind().isField() && field.getModifiers().contains(Modifier.FINAL)
                && parts.hasEitherStyle(Members.declaring(field))
                && source.values(field).stream().allMatch(value -> value.getLeaf() instanceof IdentifierTree);
        if ((isStatic || isBean)
                && (mirrors.is(field.asType(), Names.SEEDED_RANDOM) || mirrors.is(field.asType(), SPLITTABLE))) {
            source.uses(field)
                    .stream()
                    .filter(this::isInInstance)
                    .findFirst()
                    .ifPresent(
                            use -> findings.refuse(use, field, Members.path(field) + ": all workers share this random"
                                    + " generator and nothing stores it, so its numbers repeat; " + OWN_GENERATOR));
        }
    }

    private boolean isInInstance(TreePath code) {
        return SourceIndex.around(code, Tree.Kind.METHOD)
                .map(source::element)
                .filter(method -> !method.getModifiers().contains(Modifier.PUBLIC)
                        || !method.getModifiers().contains(Modifier.STATIC))
                .filter(method -> parts.hasEitherStyle(Members.declaring(method)))
                .isPresent();
    }

    /** The generators that an argument is, or that it puts into a record or a list. */
    private Stream<TreePath> generators(TreePath argument) {
        return source.branches(argument).flatMap(branch -> {
            if (source.type(branch).filter(type -> mirrors.is(type, Names.SEEDED_RANDOM)).isPresent()) {
                return Stream.of(branch);
            }
            boolean wraps = source.callee(branch).matches("java\\.util\\.(List|Optional)\\.of")
                    || (source.element(branch) instanceof ExecutableElement made
                            && mirrors.elements().isCanonicalConstructor(made));
            return wraps ? SourceIndex.arguments(branch).stream().flatMap(this::generators) : Stream.empty();
        });
    }

    /**
     * The call that sends what an invocation is given: itself, if it is one of a reference or makes a message, or the
     * method of kay whose lambda records it. An ordinary object, as in a unit test, gets no copy.
     */
    private Optional<TreePath> sender(TreePath call) {
        if (call.getLeaf() instanceof NewClassTree) {
            return Optional.of(call.getParentPath()).filter(this::isOfKay);
        } else if (!parts.isHandler(source.element(call))) {
            return Optional.empty();
        }
        return SourceIndex.receiver(call).flatMap(receiver -> {
            if (new ReferenceCheck(mirrors, source, parts, findings).isReference(receiver)) {
                return Optional.of(call);
            }
            return SourceIndex.around(call, Tree.Kind.LAMBDA_EXPRESSION)
                    .filter(lambda -> ((LambdaExpressionTree) lambda.getLeaf()).getParameters()
                            .stream()
                            .anyMatch(it -> it.getName().contentEquals(receiver.getLeaf().toString())))
                    .map(TreePath::getParentPath)
                    .filter(this::isOfKay);
        });
    }

    private boolean isOfKay(TreePath call) {
        return source.callee(call)
                .matches("io\\.kay\\.(Actors|World|ActorSystem|plain\\.Calls|reactive\\.\\w+)\\.\\w+"
                        + "|io\\.kay\\.runs\\.RunBuilder\\.phase");
    }

    private void checkPassed(TreePath generator, TreePath call, TreePath sender) {
        Element called = Objects.requireNonNull(source.element(call));
        String target = called.getKind() == ElementKind.METHOD ? Members.path(called)
                : Names.display(Members.declaring(called));
        if (goesToMany(sender)) {
            findings.refuse(generator, called, target + ": each instance gets a copy of this generator, so all draw"
                    + " the same random numbers; " + (isBroadcast(sender) ? OWN_GENERATOR : BIRTH_IN_LOOP));
        } else {
            checkCopied(generator, called, target, new HashSet<>());
        }
    }

    /** Follows a generator back through the helpers that pass it on. */
    private void checkCopied(TreePath generator, Element called, String target, Set<Element> seen) {
        if (source.element(generator) instanceof VariableElement variable && isUsedAgain(variable, generator)) {
            findings.refuse(generator, called, target + " gets a copy of " + generator.getLeaf() + ", and both give the"
                    + " same random numbers; pass `" + generator.getLeaf() + ".split()`");
        } else if (source.callee(generator).equals(CREATES) && loops(generator).findAny().isPresent()
                && !mayDiffer(generator, new HashSet<>())) {
            findings.refuse(generator, called, target + " gets this seed in each round of the loop, so all draw the"
                    + " same random numbers; write `var random = " + generator.getLeaf() + ";` before the loop, and"
                    + " pass `random.split()`");
        } else if (source.element(generator) instanceof VariableElement parameter && seen.add(parameter)
                && parameter.getEnclosingElement() instanceof ExecutableElement helper && !parts.isHandler(helper)
                && helper.getParameters().contains(parameter) && source.values(parameter).isEmpty()) {
            source.uses(helper)
                    .stream()
                    .map(TreePath::getParentPath)
                    .filter(call -> helper.equals(source.element(call)))
                    .flatMap(call -> SourceIndex.arguments(call)
                            .stream()
                            .skip(helper.getParameters().indexOf(parameter))
                            .limit(1))
                    .flatMap(this::generators)
                    .forEach(passed -> checkCopied(passed, called, target, seen));
        }
    }

    /** The lambda of a {@code forEach} would draw for each element, but that of kay runs once for all. */
    private void checkDrawn(TreePath lambda, TreePath sender) {
        if (goesToMany(sender)) {
            SourceIndex.inside(lambda).filter(part -> draws(part, new HashSet<>())).findFirst().ifPresent(draw -> {
                String wayOut = isBroadcast(sender) ? "draw in the method that it calls, from a field `private"
                        + " SeededRandom random;`. If one value is meant for all, write `var drawn = " + draw.getLeaf()
                        + ";` before the lambda" : BIRTH_IN_LOOP;
                findings.forbid(draw, "The lambda runs only once, so all instances get the same value of "
                        + draw.getLeaf() + "; " + wayOut);
            });
        }
    }

    /** Whether an invocation gives a random value, or a method of this source returns one. */
    private boolean draws(TreePath call, Set<Element> seen) {
        String callee = source.callee(call);
        return DRAWS.matcher(callee).matches() || (!callee.isEmpty() && seen.add(source.element(call))
                && source.values(source.element(call))
                        .stream()
                        .flatMap(result -> source.origins(result).stream())
                        .flatMap(SourceIndex::inside)
                        .anyMatch(part -> draws(part, seen)));
    }

    /** Whether a call is a broadcast, or makes one birth that a loop uses again and again. */
    private boolean goesToMany(TreePath call) {
        return isBroadcast(call) || (source.callee(call).endsWith(".birth") && usesOfResult(call).anyMatch(
                use -> loops(use).anyMatch(loop -> loops(call).noneMatch(it -> it.getLeaf().equals(loop.getLeaf())))));
    }

    /** Where the local variable is used that a call initializes. */
    private Stream<TreePath> usesOfResult(TreePath call) {
        return call.getParentPath().getLeaf() instanceof VariableTree
                && source.element(call.getParentPath()) instanceof VariableElement variable
                && variable.getKind() == ElementKind.LOCAL_VARIABLE ? source.uses(variable).stream() : Stream.empty();
    }

    /** Whether a call of kay, or one that gets its message, goes to all instances. */
    private boolean isBroadcast(TreePath call) {
        return isOfKay(call) && (source.callee(call).matches(".*\\.(step\\w*|collect|phase)")
                || SourceIndex.arguments(call)
                        .stream()
                        .flatMap(argument -> source.origins(argument).stream())
                        .anyMatch(to -> isOfKay(to) && source.callee(to).matches(".*\\.(all|here)"))
                || isBroadcast(call.getParentPath()) || (source.callee(call).matches(".*\\.(message|question)")
                        && usesOfResult(call).map(TreePath::getParentPath).anyMatch(this::isBroadcast)));
    }

    /** Whether the original lives on after it was passed. */
    private boolean isUsedAgain(VariableElement variable, TreePath passed) {
        if (variable.getKind().isField()) {
            // A handler may hand its generator over, and take another one.
            Optional<Tree> method = SourceIndex.around(passed, Tree.Kind.METHOD).map(TreePath::getLeaf);
            return source.values(variable)
                    .stream()
                    .noneMatch(value -> start(value) > start(passed) && method.isPresent()
                            && SourceIndex.around(value, Tree.Kind.METHOD).map(TreePath::getLeaf).equals(method));
        }
        return source.values(variable).size() <= 1 && (loops(passed).anyMatch(loop -> SourceIndex.inside(loop)
                .noneMatch(
                        part -> !(part.getLeaf() instanceof ExpressionTree) && variable.equals(source.element(part))))
                || source.uses(variable)
                        .stream()
                        .anyMatch(use -> use.getParentPath().getLeaf() instanceof AssignmentTree
                                || (start(use) > start(passed) && SharedObjectCheck.mayBothRun(passed, use)
                                        && drawsOrPasses(use))));
    }

    private boolean drawsOrPasses(TreePath use) {
        return SourceIndex.selected(use).matches("next.*|split|ints|longs|doubles")
                || sender(use.getParentPath()).isPresent();
    }

    /** The loops around some code. The lambda of a stream or of a {@code forEach} is one too. */
    private Stream<TreePath> loops(TreePath code) {
        return Stream.iterate(code, Objects::nonNull, TreePath::getParentPath)
                .filter(outer -> REPEATING.contains(outer.getLeaf().getKind())
                        || (outer.getLeaf() instanceof LambdaExpressionTree && source.callee(outer.getParentPath())
                                .matches("java\\.util\\.stream\\..*|java\\..*\\.forEach")));
    }

    private long start(TreePath path) {
        return Objects.requireNonNull(mirrors.trees())
                .getSourcePositions()
                .getStartPosition(path.getCompilationUnit(), path.getLeaf());
    }
}
