package io.kay.internal.processor.check.declaration;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.ElementKind;

import io.kay.internal.processor.model.PlainModel;

/**
 * Says which rules of one annotation of an entity do not hold in kay. It goes by simple names, on which the libraries
 * mostly agree. What is not named here, such as the name of a table or a column, changes no result.
 */
record EntityRules(MappedMember at, AnnotationMirror annotation) {

    private static final String REFUSE = "check the value in the handler, and throw a RefusedException";

    /** A rule that does not hold, with what to write instead. */
    record Lost(String instead, boolean isHarmless) {}

    Stream<Lost> lost() {
        Stream<Optional<String>> ofAttributes = annotation.getElementValues()
                .keySet()
                .stream()
                .map(attribute -> attribute.getSimpleName().toString())
                .map(attribute -> ofAttribute(attribute).map(instead -> "for " + attribute + ", " + instead));
        return Stream.concat(
                Stream.concat(Stream.of(ofAnnotation()), ofAttributes)
                        .flatMap(Optional::stream)
                        .map(instead -> new Lost(instead, false)),
                advice().stream().map(instead -> new Lost(instead, true)));
    }

    private Optional<String> ofAnnotation() {
        return switch (name()) {
            case "Id", "MongoId", "MapsId", "EmbeddedId" ->
                unless(at.isKey(), at.isOfActor() ? "write @Key beside it, or on one record with all parts of the key"
                        : "a value has no identity, so make its class an @ActorType with a @Key");
            case "GeneratedValue", "UuidGenerator", "IdGeneratorType" -> unless(at.has("GeneratedKey"),
                    at.isOfActor() ? "write @Key @GeneratedKey beside it"
                            : "remove it, and assign the value in the handler, as by world.newUuid()");
            case "NaturalId" -> unique(List.of());
            case "UniqueConstraint" -> unique(texts("columnNames"));
            case "Version" -> Optional.of("remove it, as calls never overlap; against stale forms, count the version up"
                    + " and compare it in the handler");
            case "CreatedDate", "CreationTimestamp" ->
                Optional.of("remove it, and assign world.now() in a @Spawn method");
            case "LastModifiedDate", "UpdateTimestamp", "CurrentTimestamp" ->
                Optional.of("remove it, and assign world.now() in each handler that changes the instance");
            case "CreatedBy", "LastModifiedBy" ->
                Optional.of("remove it, pass the user to the handler, and assign it there");
            case "Audited" -> unless(at.actorHas("KeepHistory"), "write @KeepHistory(\"365d\") on the actor type");
            case "PrePersist", "PostPersist" ->
                unless(at.has("Spawn"), "remove it, and call the method from a @Spawn method");
            case "PreUpdate", "PostUpdate" ->
                Optional.of("remove it, and call the method from each handler that changes the instance");
            case "PreRemove", "PostRemove" ->
                Optional.of("remove it, and call the method from the handler that returns Fate.DIE");
            case "PostLoad", "Formula", "Generated", "GeneratedColumn", "ValueGenerationType" ->
                Optional.of("remove it, and compute the value in a method");
            // That listener only serves the annotations of auditing, each of which is judged where it stands.
            case "EntityListeners", "DomainEvents", "AfterDomainEventPublication" -> unless(
                    !texts("value").isEmpty()
                            && texts("value").stream().allMatch(each -> each.endsWith(".AuditingEntityListener")),
                    "remove it, and do the work in the handlers, or by world.publish(event) and a @KayListener");
            case "Transient", "ReadOnlyProperty" -> unless(!at.isStored(), at.isOfActor()
                    ? "the field is stored all the same, so compute the value in a method, or use an External"
                    : "the field is stored all the same, so declare it transient");
            case "ManyToOne", "ManyToMany", "OneToOne", "OneToMany", "DBRef", "DocumentReference" -> relation();
            case "Cascade", "OnDelete" -> unless(at.holdsCopies(), "nothing cascades, so remove it, and call the other"
                    + " instance in the handler");
            case "OrderBy", "SQLOrder", "SortNatural", "SortComparator" ->
                Optional.of("a List keeps the order of its insertions, so remove it, and sort in the handler");
            case "Convert", "Type", "ColumnTransformer", "ValueConverter", "Encrypted", "ExplicitEncrypted" -> unless(
                    at.isConverted() || isSet("disableConversion", "true"),
                    "write a class with toStored and fromStored, and name it in @ConvertedBy on the actor type; wrap"
                            + " a String or a number in a record for that");
            case "Check", "Checks", "CheckConstraint", "Immutable" -> Optional.of("remove it, " + REFUSE);
            case "SoftDelete", "SQLDelete", "SQLRestriction", "Where", "Filter", "TenantId" ->
                Optional.of("remove it, keep a field for it, and name that in each query");
            case "TimeToLive" -> expiry();
            default -> Optional.empty();
        };
    }

    private Optional<String> ofAttribute(String attribute) {
        String value = String.join(",", texts(attribute));
        return switch (attribute + "=" + value) {
            case "unique=true" -> unique(texts("columnList").stream()
                    .flatMap(list -> Stream.of(list.split(",")))
                    .map(column -> column.strip().replaceFirst("\\s.*", ""))
                    .toList());
            case "nullable=false", "optional=false" -> unless(
                    at.refusesNull() || at.isValidatedBy("NotNull", "NotBlank", "NotEmpty"), constraint("@NotNull"));
            case "updatable=false" -> unless(at.isKey() || at.isSetOnlyAtBirth(),
                    "assign the field only in a @Spawn method");
            case "insertable=false" -> Optional.of("remove it, and assign the value in the handler");
            default -> switch (attribute) {
                // A column beyond the range of @MaxLength only makes room for long texts.
                case "length" -> unless(!at.is(String.class) || at.has("MaxLength") || at.has("Lob")
                        || at.isValidatedBy("Size", "Length") || !value.matches("\\d{1,4}|[12]\\d{4}"),
                        "write @MaxLength(" + value + ") beside it");
                case "precision", "scale" -> unless(!at.is(BigDecimal.class) || at.isValidatedBy("Digits"),
                        "round by setScale in the handler, and " + constraint("@Digits(integer = "
                                + (number("precision", 38) - number("scale", 0)) + ", fraction = " + number("scale", 0)
                                + ")"));
                case "columnDefinition" -> unless(!value.matches("(?is).*\\b(unique|check|generated)\\b.*"),
                        "remove its rule, and write @Unique or " + REFUSE);
                case "timeToLive", "expireAfter", "expireAfterSeconds" -> expiry();
                default -> Optional.empty();
            };
        };
    }

    private Optional<String> advice() {
        return switch (name()) {
            case "Index", "Indexed", "CompoundIndex" -> unless(isSet("unique", "true") || at.isIndexed(),
                    "write kay's @Index or @OrderedIndex on the field");
            case "Enumerated" -> unless(!isSet("value", "STRING"),
                    "constants are stored by name, but a query sorts them as they are declared");
            default -> Optional.empty();
        };
    }

    /** @param columns those that a rule of the table names; none for the rule of one member */
    private Optional<String> unique(List<String> columns) {
        if (at.declaration().getKind() == ElementKind.FIELD || at.declaration().getKind() == ElementKind.METHOD) {
            return unless(at.isUnique(), at.isOfActor() ? "write @Unique beside it"
                    : "write @UniqueTogether(fields = \"field.part\") with the path to it on the actor type");
        }
        return unless(at.isUnique(columns), "write @UniqueTogether(fields = {"
                + PlainModel.join(columns, ", ", column -> '"' + at.fieldOf(column) + '"') + "}) on the actor type");
    }

    /** A value lives and dies with the instance that holds it, as an entity does that its owner cascades to. */
    private Optional<String> relation() {
        boolean cascades = !texts("cascade").isEmpty() || isSet("orphanRemoval", "true");
        if (at.holdsCopies()) {
            return unless(cascades && name().startsWith("One"), "the value is stored as a copy, which misses later"
                    + " changes of the original, so keep a KeyAddress of an actor type, or remove it");
        }
        return unless(!cascades && texts("mappedBy").isEmpty(), "nothing cascades and nothing fills the field, so"
                + " remove it, and call the other instance in the handler");
    }

    private String constraint(String annotation) {
        return "write " + annotation + " of Bean Validation beside it"
                + (at.isOfActor() ? "" : ", and @Valid on the state that holds the value");
    }

    private Optional<String> expiry() {
        return unless(at.actorHas("ExpireWhenIdle"),
                "write @ExpireWhenIdle(\"30m\") on the actor type, or remove it and use an Alarm");
    }

    private static Optional<String> unless(boolean holds, String instead) {
        return holds ? Optional.empty() : Optional.of(instead);
    }

    private String name() {
        return annotation.getAnnotationType().asElement().getSimpleName().toString();
    }

    private boolean isSet(String attribute, String value) {
        return texts(attribute).contains(value);
    }

    private int number(String attribute, int otherwise) {
        return texts(attribute).stream()
                .filter(text -> text.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt)
                .findFirst()
                .orElse(otherwise);
    }

    private List<String> texts(String attribute) {
        return texts(annotation, attribute);
    }

    /** The values that are written for an attribute. */
    static List<String> texts(AnnotationMirror annotation, String attribute) {
        return annotation.getElementValues()
                .entrySet()
                .stream()
                .filter(entry -> entry.getKey().getSimpleName().contentEquals(attribute))
                .flatMap(entry -> entry.getValue().getValue() instanceof List<?> several ? several.stream()
                        : Stream.of(entry.getValue()))
                .map(value -> String.valueOf(((AnnotationValue) value).getValue()))
                .toList();
    }
}
