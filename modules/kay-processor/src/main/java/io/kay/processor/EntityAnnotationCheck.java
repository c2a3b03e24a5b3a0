package io.kay.processor;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Warns of the annotations that an entity brings along when it becomes an actor type: those of JPA, Hibernate and
 * Spring Data, and the constraints of Bean Validation on its state. kay reads none of them.
 */
record EntityAnnotationCheck(Mirrors mirrors, Sources sources, Findings findings) {

    private static final Pattern MAPPING = Pattern.compile("((jakarta|javax)\\.persistence\\.(?!PersistenceContext)"
            + "|org\\.hibernate\\.(annotations|envers)\\.|org\\.springframework\\.data\\.).*");

    private static final String UNIQUE = "use kay's @Unique";
    private static final String INDEX = "use kay's @Index or @OrderedIndex on the field";
    private static final String REFUSE = "check the value in the handler, and throw a RefusedException";

    /** The counterparts by patterns for simple names, on which these libraries mostly agree. */
    private static final Map<String, String> COUNTERPARTS = Map.ofEntries(
            Map.entry("Entity|Table|Document|RedisHash|Node", "remove it, as @ActorType makes the class persistent"),
            Map.entry("MappedSuperclass", "remove it, as the fields of a superclass are state anyway"),
            Map.entry("Inheritance|Discriminator.*", "give each subclass its own @ActorType"),
            Map.entry("Id|MongoId|MapsId", "use @Key instead"),
            Map.entry("EmbeddedId|IdClass", "use @Key on a record instead"),
            Map.entry("GeneratedValue|.*Generator", "use @GeneratedKey beside @Key instead"),
            Map.entry("NaturalId", "use @Key or @Unique instead"),
            Map.entry(".*Index(ed)?", INDEX),
            Map.entry("Version|OptimisticLock.*",
                    "calls never overlap; against stale forms, count the version up and compare it in the handler"),
            Map.entry("CreatedDate|CreationTimestamp", "assign world.now() in a @Spawn method"),
            Map.entry("LastModifiedDate|UpdateTimestamp|CurrentTimestamp",
                    "assign world.now() in each handler that changes the instance"),
            Map.entry("CreatedBy|LastModifiedBy", "pass the user to the handler, and assign it there"),
            Map.entry("Audit.*", "use @KeepHistory instead"),
            Map.entry("(Pre|Post)Persist", "call the method from a @Spawn method"),
            Map.entry("(Pre|Post)Update", "call the method from each handler that changes the instance"),
            Map.entry("(Pre|Post)Remove", "call the method from the handler that returns Fate.DIE"),
            Map.entry("PostLoad|Formula|Generated.*(?<!Value)", "compute the value in a method"),
            Map.entry("EntityListeners|DomainEvents|AfterDomainEventPublication",
                    "do the work in the handlers, or use World.publish and a @KayListener"),
            Map.entry("Transient|ReadOnlyProperty",
                    "the field is stored all the same, so compute the value in a method, or use an External"),
            Map.entry("(One|Many)To(One|Many)|Join.*|DBRef|DocumentReference|Reference|Cascade|OnDelete",
                    "a value is stored as a copy and nothing cascades, so refer to another actor by its key or Id"),
            Map.entry("Order(By|Column)|SQLOrder|Sort.*", "a List keeps its order, so sort it in the handler"),
            Map.entry("Enumerated", "constants are stored by name, and a query sorts them as they are declared"),
            Map.entry("Convert|Type|ColumnTransformer|ValueConverter", "use @ConvertedBy instead"),
            Map.entry("ColumnDefault", "give the field an initializer"),
            Map.entry("Check|Immutable", REFUSE),
            Map.entry("SoftDelete|SQLDelete|SQLRestriction|Where|Filter.*|TenantId",
                    "keep a field for it, and name that in your queries"),
            Map.entry("Named.*Query", "declare the query in a KayRepository"),
            Map.entry("TimeToLive", "use @ExpireWhenIdle or an Alarm"));

    /** The counterparts of attributes that state a rule, by patterns for {@code name=value}. */
    private static final Map<String, String> RULES = Map.of(
            "unique=true", UNIQUE,
            "uniqueConstraints=.+", "use @UniqueTogether instead",
            "indexes=.+", INDEX,
            "length=.+", "use @MaxLength",
            "scale=.+", "round by setScale in the handler",
            "(nullable|updatable)=false|check=.+", REFUSE);

    void check(TypeElement actor) {
        for (Element declaration : declarations(actor)) {
            checkMapping(declaration, actor);
            new ConstraintCheck(mirrors, findings).checkMember(declaration, actor);
        }
        Members members = new Members(mirrors, actor);
        Stream.<Element>concat(mirrors.variableFields(actor).stream(),
                members.abstractMethods().stream().filter(Members::isGetter))
                .forEach(state -> checkValues(members.valueType(state), actor, sources.reportable(state, actor)));
    }

    private void checkValues(TypeMirror type, TypeElement actor, Element user) {
        for (TypeElement value : new StateValues(mirrors, user).in(type)) {
            declarations(value).forEach(declaration -> checkMapping(declaration, user));
            new ConstraintCheck(mirrors, findings).checkStored(value, declarations(value), actor, user);
        }
    }

    /** A class and its supertypes, with their instance fields and methods. */
    private List<Element> declarations(TypeElement type) {
        List<Element> found = new ArrayList<>();
        for (TypeElement declaring : mirrors.hierarchy(type)) {
            if (!declaring.getQualifiedName().toString().startsWith("java.")) {
                List<? extends Element> members = declaring.getEnclosedElements()
                        .stream()
                        .filter(member -> !member.getModifiers().contains(Modifier.STATIC))
                        .toList();
                found.add(declaring);
                found.addAll(ElementFilter.fieldsIn(members));
                // The accessors of a record repeat the annotations of its fields.
                found.addAll(mirrors.isRecord(declaring) ? List.of() : ElementFilter.methodsIn(members));
            }
        }
        return found;
    }

    private void checkMapping(Element declaration, Element user) {
        declaration.getAnnotationMirrors()
                .stream()
                .flatMap(BeanAnnotationCheck::repeated)
                .forEach(annotation -> meaning(annotation, MAPPING).ifPresent(name -> warn(declaration, user,
                        annotation, "kay does not read the mapping of an entity; " + counterpart(name, annotation))));
    }

    private static String counterpart(String name, AnnotationMirror annotation) {
        String rules = annotation.getElementValues().entrySet().stream().flatMap(attribute -> {
            Name key = attribute.getKey().getSimpleName();
            return lookUp(RULES, key + "=" + attribute.getValue().getValue())
                    .map(instead -> "for " + key + ", " + instead)
                    .stream();
        }).collect(Collectors.joining("; "));
        return !rules.isEmpty() ? rules
                : lookUp(COUNTERPARTS, name.substring(name.lastIndexOf('.') + 1))
                        .orElse("remove it, as each field is stored by its name and type");
    }

    private static Optional<String> lookUp(Map<String, String> table, String text) {
        return table.keySet().stream().filter(text::matches).sorted().findFirst().map(table::get);
    }

    /** The name that fits a pattern: that of the annotation, or of one that it is composed of. */
    private Optional<String> meaning(AnnotationMirror annotation, Pattern wanted) {
        Set<String> names = new LinkedHashSet<>();
        BeanAnnotationCheck.composition(mirrors.element(annotation.getAnnotationType()), names);
        return names.stream().filter(wanted.asMatchPredicate()).findFirst();
    }

    private void warn(Element declaration, Element user, AnnotationMirror annotation, String reason) {
        findings.advise(declaration, user,
                (declaration instanceof TypeElement type ? Names.display(type) : Members.path(declaration)) + ": @"
                        + annotation.getAnnotationType().asElement().getSimpleName() + " has no effect, because "
                        + reason);
    }
}
