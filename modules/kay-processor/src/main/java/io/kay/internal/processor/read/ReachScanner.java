package io.kay.internal.processor.read;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import javax.lang.model.element.TypeElement;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.Reach;
import io.kay.internal.processor.source.Mirrors;

/**
 * Finds the {@link Reach} of one handler. Bodies have no types yet when processors run, so it follows calls by name and
 * number of arguments, into all methods of the actor and its supertypes that may be meant.
 */
public final class ReachScanner {

    /** The methods of lists, maps, companions and alarms that change nothing. */
    private static final Set<String> READING = Set.of("contains", "due", "find", "forEach", "get", "getOrDefault",
            "indexOf", "isEmpty", "isPresent", "isSet", "iterator", "size", "toArray", "toList", "toMap");

    private final Trees trees;
    private final List<Property> properties;
    private final List<PlainField> fields;
    private final List<? extends Element> members;
    private final Set<ExecutableElement> seen = new HashSet<>();
    private final Set<String> used = new HashSet<>();
    private final Set<String> written = new HashSet<>();
    private boolean complete = true;

    public ReachScanner(Trees trees, Mirrors mirrors, TypeElement actor, List<Property> properties,
            List<PlainField> fields) {
        this.fields = fields;
        this.trees = trees;
        this.properties = properties;
        this.members = mirrors.hierarchy(actor)
                .stream()
                .flatMap(type -> type.getEnclosedElements().stream())
                .filter(member -> !member.getModifiers().contains(Modifier.STATIC))
                .toList();
    }

    public Reach of(ExecutableElement handler) {
        follow(handler);
        return new Reach(used, written, complete);
    }

    private void follow(ExecutableElement method) {
        complete &= !properties.isEmpty() || fields.isEmpty() || !method.getModifiers().contains(Modifier.ABSTRACT);
        if (method.getModifiers().contains(Modifier.ABSTRACT) || !seen.add(method)) {
            return;
        }
        TreePath path = trees.getPath(method);
        if (path == null) {
            complete = false;
        } else {
            new Body().scan(path, null);
        }
    }

    private static boolean isSelf(Tree tree) {
        String name = switch (tree) {
            case IdentifierTree identifier -> identifier.getName().toString();
            case MemberSelectTree select -> select.getIdentifier().toString();
            default -> "";
        };
        return name.equals("this") || name.equals("super");
    }

    private final class Body extends TreePathScanner<@Nullable Void, @Nullable Void> {

        /** The properties that local variables are views of. */
        private final Map<Name, String> views = new HashMap<>();

        @Override
        public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
            IntPredicate arguments = count -> count == call.getArguments().size();
            switch (call.getMethodSelect()) {
                case IdentifierTree method -> called(method.getName(), arguments);
                case MemberSelectTree method when isSelf(method.getExpression()) ->
                    called(method.getIdentifier(), arguments);
                default -> scan(call.getMethodSelect(), null);
            }
            return scan(call.getArguments(), null);
        }

        @Override
        public @Nullable Void visitMemberReference(MemberReferenceTree reference, @Nullable Void unused) {
            if (!isSelf(reference.getQualifierExpression())) {
                return super.visitMemberReference(reference, null);
            }
            called(reference.getName(), _ -> true);
            return null;
        }

        @Override
        public @Nullable Void visitMemberSelect(MemberSelectTree select, @Nullable Void unused) {
            complete &= !isSelf(select);
            if (isSelf(select.getExpression())) {
                named(select.getIdentifier());
            }
            return isSelf(select.getExpression()) ? null : super.visitMemberSelect(select, null);
        }

        @Override
        public @Nullable Void visitIdentifier(IdentifierTree identifier, @Nullable Void unused) {
            complete &= !isSelf(identifier);
            named(identifier.getName());
            String property = views.get(identifier.getName());
            if (property != null) {
                viewed(property);
            }
            return null;
        }

        /** An object of an inner class gets the actor. */
        @Override
        public @Nullable Void visitNewClass(NewClassTree creation, @Nullable Void unused) {
            String name = creation.getIdentifier().toString();
            complete &= members.stream()
                    .noneMatch(member -> member.getKind() == ElementKind.CLASS
                            && member.getSimpleName().contentEquals(name));
            return super.visitNewClass(creation, null);
        }

        /** The current expression may be a field of a plain class. */
        private void named(Name name) {
            for (PlainField field : fields) {
                if (name.contentEquals(field.name())) {
                    used.add(field.name());
                    if (isAssigned() || (field.changesInPlace() && !isOnlyRead())) {
                        written.add(field.name());
                    }
                }
            }
        }

        private boolean isAssigned() {
            Tree here = getCurrentPath().getLeaf();
            return switch (getCurrentPath().getParentPath().getLeaf()) {
                case AssignmentTree assignment -> assignment.getVariable().equals(here);
                case CompoundAssignmentTree assignment -> assignment.getVariable().equals(here);
                case Tree other -> other.getKind().name().endsWith("CREMENT");
            };
        }

        /** Collections are mostly passed on to be answered or sent. */
        private boolean isOnlyRead() {
            return switch (getCurrentPath().getParentPath().getLeaf()) {
                case MemberSelectTree select -> READING.contains(select.getIdentifier().toString())
                        || select.getIdentifier().toString().matches("stream|containsKey|(get|is)[A-Z]\\w*|length");
                case MethodInvocationTree call ->
                    call.getMethodSelect().toString().matches("(List|Set|Map)\\.copyOf|String\\.join");
                case EnhancedForLoopTree _,NewClassTree _,ReturnTree _ -> true;
                default -> false;
            };
        }

        private void called(Name name, IntPredicate arguments) {
            if (name.contentEquals(Reach.ID)) {
                used.add(Reach.ID);
            }
            for (Property property : properties) {
                if (arguments.test(0) && property.getter().getSimpleName().equals(name)) {
                    used.add(property.name());
                    if (property.setter().isEmpty() && !property.isKey()) {
                        viewed(property.name());
                    }
                }
                if (arguments.test(1) && property.setter().filter(it -> it.getSimpleName().equals(name)).isPresent()) {
                    used.add(property.name());
                    written.add(property.name());
                }
            }
            for (Element member : members) {
                if (member instanceof ExecutableElement method && method.getSimpleName().equals(name)
                        && (method.isVarArgs() || arguments.test(method.getParameters().size()))) {
                    follow(method);
                }
            }
        }

        /** The current expression is a view that can change a property in place. */
        private void viewed(String property) {
            switch (getCurrentPath().getParentPath().getLeaf()) {
                case MemberSelectTree select when READING.contains(select.getIdentifier().toString()) -> {}
                case EnhancedForLoopTree _ -> {}
                case VariableTree variable -> views.put(variable.getName(), property);
                default -> written.add(property);
            }
        }
    }
}
