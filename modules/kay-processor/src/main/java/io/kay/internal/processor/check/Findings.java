package io.kay.internal.processor.check;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.Messager;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic.Kind;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Places;
import io.kay.internal.processor.source.Sources;

/**
 * Reports, for one check, code from which kay could generate an actor, but which would not do there what it does in an object or a bean.
 *
 * <ul>
 * <li>{@code forbid} is an error for which no use is legitimate.
 * <li>{@code refuse} is an error that {@linkplain Waivers a waiver} lifts. The waiver counts on a field, method,
 * parameter or variable, but never on a class, where it would also cover what somebody adds later.
 * <li>{@code advise} is a warning. Ignoring it gives no wrong result, so a class can silence it too.
 * </ul>
 *
 * <p>A finding in a declaration names its <i>user</i>: the actor type that inherits the declaration, or the member that
 * holds such a value. The user gets the message if the declaration has no source. A finding in code names the member of
 * an actor type that the code misuses. A waiver counts at either place.
 */
public final class Findings {

    private final Mirrors mirrors;
    private final Sources sources;
    private final Messager messager;
    private final WaiverFiles files;
    /** An inherited member is looked at once for each heir. Elements last for one round, so this has names. */
    private final Set<List<String>> reported;
    private final String check;

    public Findings(Mirrors mirrors, Sources sources, ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.sources = sources;
        this.messager = environment.getMessager();
        this.files = new WaiverFiles(mirrors, environment);
        this.reported = new HashSet<>();
        this.check = "";
    }

    private Findings(Findings all, String check) {
        this.mirrors = all.mirrors;
        this.sources = all.sources;
        this.messager = all.messager;
        this.files = all.files;
        this.reported = all.reported;
        this.check = check;
    }

    /** The findings of the check with a name. */
    public Findings of(String name) {
        return new Findings(this, name);
    }

    /** The annotation that waives this check. */
    public String waiver() {
        return Waivers.annotation(check);
    }

    public WaiverFiles files() {
        return files;
    }

    public void forbid(Element declaration, Element user, String text) {
        print(Kind.ERROR, hasSource(declaration) ? declaration : user, text);
    }

    public void forbid(TreePath code, String text) {
        print(Kind.ERROR, code, text);
    }

    public void refuse(Element declaration, Element user, String text) {
        if (!waives(declaration) && !waives(user)) {
            Element shown = hasSource(declaration) ? declaration : user;
            print(Kind.ERROR, shown, shown instanceof TypeElement ? text : withWaiver(text, shown));
        }
    }

    public void refuse(TreePath code, Element member, String text) {
        List<Element> around = declarationsAround(code);
        if (!waives(member) && around.stream().noneMatch(this::isWaivedInSource)) {
            print(Kind.ERROR, code, around.stream()
                    .filter(each -> each.getEnclosingElement() instanceof TypeElement && !(each instanceof TypeElement))
                    .findFirst()
                    .map(place -> withWaiver(text, place))
                    .orElse(text));
        }
    }

    public void advise(Element declaration, Element user, String text) {
        if (!isSilenced(declaration) && !isSilenced(user) && !waives(declaration)) {
            print(Kind.WARNING, hasSource(declaration) ? declaration : user, withSilence(text));
        }
    }

    public void advise(TreePath code, Element member, String text) {
        if (!isSilenced(member) && declarationsAround(code).stream().noneMatch(this::isSilenced)) {
            print(Kind.WARNING, code, withSilence(text));
        }
    }

    /** Whether a member has a waiver, be it in this compilation or in a library. */
    public boolean waives(Element member) {
        return hasSource(member) ? isWaivedInSource(member) : files.waives(member, check);
    }

    public boolean isWaivedInSource(Element declaration) {
        return Waivers.isWaived(declaration, check);
    }

    public boolean isSilenced(Element declaration) {
        return Waivers.isSilenced(declaration, check);
    }

    private String withWaiver(String text, Element place) {
        return text.contains("@SuppressWarnings") ? text
                : text + ". If you mean it, write " + waiver() + " on " + Places.path(place);
    }

    private String withSilence(String text) {
        return text.contains("@SuppressWarnings") ? text : text + ". " + waiver() + " silences this";
    }

    /** The variables, methods and classes in which some code stands, from the inside out. */
    private List<Element> declarationsAround(TreePath code) {
        return Stream.iterate(code, Objects::nonNull, TreePath::getParentPath)
                .filter(path -> path.getLeaf() instanceof VariableTree || path.getLeaf() instanceof MethodTree
                        || path.getLeaf() instanceof ClassTree)
                .map(trees()::getElement)
                .filter(Objects::nonNull)
                .toList();
    }

    private void print(Kind kind, Element where, String text) {
        if (reported.add(List.of(Waivers.classOf(where).getQualifiedName().toString(), text))) {
            messager.printMessage(kind, text, where);
        }
    }

    private void print(Kind kind, TreePath code, String text) {
        if (reported.add(List.of(code.getCompilationUnit().getSourceFile().getName(), text))) {
            trees().printMessage(kind, text, code.getLeaf(), code.getCompilationUnit());
        }
    }

    private Trees trees() {
        return Objects.requireNonNull(mirrors.trees());
    }

    private boolean hasSource(Element declaration) {
        return Waivers.withEnclosing(declaration)
                .anyMatch(each -> each instanceof TypeElement type && sources.contains(type));
    }
}
