package io.kay.internal.processor.check.declaration;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.source.Annotations;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Places;
import io.kay.internal.processor.source.Sources;

/**
 * Refuses the rules that an entity brings along when it becomes an actor type or a value: those of JPA, Hibernate and
 * Spring Data. kay reads none of their annotations. {@link EntityRules} says which of them state a rule.
 */
public record EntityAnnotationCheck(Mirrors mirrors, Sources sources, Findings findings) implements Check<TypeElement> {

    private static final Pattern MAPPING = Pattern.compile("((jakarta|javax)\\.persistence"
            + "|org\\.hibernate\\.(annotations|envers)|org\\.springframework\\.data)\\..*");

    @Override
    public void check(TypeElement actor) {
        for (Element declaration : new Places(mirrors).declarations(actor)) {
            checkMapping(new MappedMember(mirrors, actor, actor, declaration), actor);
        }
        Members members = new Members(mirrors, actor);
        Stream.<Element>concat(mirrors.variableFields(actor).stream(),
                members.abstractMethods().stream().filter(Members::isGetter))
                // A waiver on the state says that it holds a copy of an entity, whose own table keeps its rules.
                .filter(state -> !findings.waives(state))
                .forEach(state -> checkValues(members.valueType(state), actor, sources.reportable(state, actor)));
    }

    private void checkValues(TypeMirror type, TypeElement actor, Element user) {
        for (TypeElement value : new StateValues(mirrors, user).in(type)) {
            new Places(mirrors).declarations(value)
                    .forEach(each -> checkMapping(new MappedMember(mirrors, actor, value, each), user));
        }
    }

    private void checkMapping(MappedMember member, Element user) {
        Element declaration = member.declaration();
        for (AnnotationMirror written : declaration.getAnnotationMirrors()
                .stream()
                .flatMap(Annotations::repeated)
                .toList()) {
            List<EntityRules.Lost> lost = mappings(written, new HashSet<>())
                    .flatMap(mapping -> new EntityRules(member, mapping).lost())
                    .distinct()
                    .toList();
            if (!lost.isEmpty()) {
                report(declaration, user, written, lost);
            }
        }
    }

    private void report(Element declaration, Element user, AnnotationMirror written, List<EntityRules.Lost> lost) {
        String text = Places.path(declaration) + ": @" + written.getAnnotationType().asElement().getSimpleName()
                + " has no effect, because kay does not read the mapping of an entity; "
                + PlainModel.join(lost, "; ", EntityRules.Lost::instead);
        if (lost.stream().allMatch(EntityRules.Lost::isHarmless)) {
            findings.advise(declaration, user, text);
        } else {
            // A class takes no waiver, but the state that holds it does.
            findings.refuse(declaration instanceof TypeElement ? user : declaration, user, text);
        }
    }

    /** An annotation of a mapping with those in its attributes. Any other stands for those that it is composed of. */
    private Stream<AnnotationMirror> mappings(AnnotationMirror annotation, Set<TypeElement> seen) {
        TypeElement type = mirrors.element(annotation.getAnnotationType());
        if (!MAPPING.matcher(type.getQualifiedName()).matches()) {
            return seen.add(type) ? type.getAnnotationMirrors().stream().flatMap(meta -> mappings(meta, seen))
                    : Stream.of();
        }
        return Stream.concat(Stream.of(annotation), annotation.getElementValues()
                .values()
                .stream()
                .flatMap(value -> value.getValue() instanceof List<?> several ? several.stream() : Stream.of(value))
                .flatMap(value -> ((AnnotationValue) value).getValue() instanceof AnnotationMirror inner
                        ? mappings(inner, seen)
                        : Stream.of()));
    }
}
