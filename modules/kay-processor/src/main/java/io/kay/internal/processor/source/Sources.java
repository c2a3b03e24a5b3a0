package io.kay.internal.processor.source;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Which classes this compilation has the source of: the only ones with lines to report at. */
public final class Sources {

    private final Set<String> names = new HashSet<>();

    public void add(TypeElement type) {
        names.add(type.getQualifiedName().toString());
    }

    public boolean contains(TypeElement type) {
        return contains(type.getQualifiedName().toString());
    }

    boolean contains(String qualifiedName) {
        return names.contains(qualifiedName);
    }

    /** The top-level classes that the user has written, or another processor. */
    public List<TypeElement> topLevel(Mirrors mirrors) {
        return names.stream()
                .map(mirrors.elements()::getTypeElement)
                .filter(type -> type != null && !type.getNestingKind().isNested() && !Names.isGenerated(type))
                .toList();
    }

    /** A member if its line is known, else the class that inherits it. */
    public Element reportable(Element member, TypeElement heir) {
        return member.getEnclosingElement() instanceof TypeElement declaring && contains(declaring) ? member : heir;
    }
}
