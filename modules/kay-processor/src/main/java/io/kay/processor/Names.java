package io.kay.processor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import org.jspecify.annotations.Nullable;

/**
 * The names of the contract: what users write, what generated code calls, and what generated classes are called.
 */
final class Names {

    static final ClassName ACTOR_TYPE = ClassName.get("io.kay.annotation", "ActorType");
    static final ClassName ACTOR_TRAIT = ClassName.get("io.kay.annotation", "ActorTrait");
    static final ClassName CALLER = ClassName.get("io.kay.annotation", "Caller");
    static final ClassName CHECK_RETURN_VALUE = ClassName.get("io.kay.annotation", "CheckReturnValue");
    static final ClassName ESSENTIAL = ClassName.get("io.kay.annotation", "Essential");
    static final ClassName EXPIRE_WHEN_IDLE = ClassName.get("io.kay.annotation", "ExpireWhenIdle");
    static final ClassName FORMERLY = ClassName.get("io.kay.annotation", "Formerly");
    static final ClassName FROM_BROWSER = ClassName.get("io.kay.annotation", "FromBrowser");
    static final ClassName HIDDEN = ClassName.get("io.kay.hidden", "Hidden");
    static final ClassName IN_BROWSER = ClassName.get("io.kay.annotation", "InBrowser");
    static final ClassName INDEX = ClassName.get("io.kay.index", "Index");
    static final ClassName ORDERED_INDEX = ClassName.get("io.kay.index", "OrderedIndex");
    static final ClassName KEY = ClassName.get("io.kay.annotation", "Key");
    static final ClassName LATEST = ClassName.get("io.kay.annotation", "Latest");
    static final ClassName MAX_LENGTH = ClassName.get("io.kay.annotation", "MaxLength");
    static final ClassName ON_ALARM = ClassName.get("io.kay.annotation", "OnAlarm");
    static final ClassName PUBLISHES = ClassName.get("io.kay.events", "Publishes");
    static final ClassName RECEIVE = ClassName.get("io.kay.annotation", "Receive");
    static final ClassName REFUSAL = ClassName.get("io.kay.failure", "Refusal");
    static final ClassName SPAWN = ClassName.get("io.kay.annotation", "Spawn");

    static final ClassName ACTOR = ClassName.get("io.kay", "Actor");
    static final ClassName ALARM = ClassName.get("io.kay", "Alarm");
    static final ClassName SEEDED_RANDOM = ClassName.get("io.kay.sim", "SeededRandom");
    static final ClassName FATE = ClassName.get("io.kay", "Fate");
    static final ClassName ID = ClassName.get("io.kay", "Id");
    static final ClassName KEYED_SPAWNING = ClassName.get("io.kay", "KeyedSpawning");
    static final ClassName MESSAGE = ClassName.get("io.kay", "Message");
    static final ClassName QUESTION = ClassName.get("io.kay", "Question");
    static final ClassName SPAWNING = ClassName.get("io.kay", "Spawning");
    static final ClassName WORLD = ClassName.get("io.kay", "World");

    static final ClassName COLUMNS = ClassName.get("io.kay.internal.row", "Columns");
    static final ClassName ELEMENT_CODEC = ClassName.get("io.kay.internal.row", "ElementCodec");
    static final ClassName FIELD_KIND = ClassName.get("io.kay.internal.row", "FieldKind");
    static final ClassName ROWS = ClassName.get("io.kay.internal.row", "Rows");
    static final ClassName ROW_ACCESS = ClassName.get("io.kay.internal.row", "RowAccess");
    static final ClassName STATE_FIELD = ClassName.get("io.kay.internal.row", "StateField");
    static final ClassName STATE_LAYOUT = ClassName.get("io.kay.internal.row", "StateLayout");
    static final ClassName TAILS = ClassName.get("io.kay.internal.row", "Tails");

    static final ClassName BLOCK = ClassName.get("io.kay.message", "Block");
    static final ClassName BLOCK_CHECK = ClassName.get("io.kay.internal.message", "BlockCheck");
    static final ClassName BROWSER_CODEC = ClassName.get("io.kay.internal.message", "BrowserCodec");
    static final ClassName BROWSER_IDS = ClassName.get("io.kay.internal.message", "BrowserIds");
    static final ClassName DECIMALS = ClassName.get("io.kay.internal.message", "Decimals");
    static final ClassName MESSAGE_CODEC = ClassName.get("io.kay.internal.message", "MessageCodec");
    static final ClassName QUESTION_CODEC = ClassName.get("io.kay.internal.message", "QuestionCodec");

    static final ClassName ACTOR_TRAIT_DEFINITION = ClassName.get("io.kay.internal.dispatch", "ActorTraitDefinition");
    static final ClassName ACTOR_TYPE_DEFINITION = ClassName.get("io.kay.internal.dispatch", "ActorTypeDefinition");
    static final ClassName DEPENDENCIES = ClassName.get("io.kay.dispatch", "Dependencies");
    /** The same as {@code GeneratedVersion.CURRENT} of the engine, which the processor does not depend on. */
    private static final int GENERATED_VERSION = 10;
    /** On each definition, so that an engine can refuse code that it cannot run. */
    static final AnnotationSpec VERSION =
            AnnotationSpec.builder(ClassName.get("io.kay.internal.dispatch", "GeneratedVersion"))
                    .addMember("value", "$L", GENERATED_VERSION)
                    .build();
    static final ClassName ANSWERS_LATER = ClassName.get("io.kay.plain", "AnswersLater");
    static final ClassName KEYED_BY = ClassName.get("io.kay.internal.row.form", "KeyedBy");
    static final ClassName DISPATCHER = ClassName.get("io.kay.internal.dispatch", "Dispatcher");
    static final ClassName KEY_DEFINITION = ClassName.get("io.kay.internal.dispatch", "KeyDefinition");

    /** The class of the processor, which names all the others here: it is not referred to. */
    static final ClassName KEY_ADDRESS = ClassName.get("io.kay", "KeyAddress");
    static final ClassName MIGRATION = ClassName.get("io.kay.migration", "Migration");
    static final ClassName PROCESSOR = ClassName.get("io.kay.processor", "KayProcessor");

    static final ClassName GENERATED = ClassName.get("javax.annotation.processing", "Generated");
    static final ClassName NULL_UNMARKED = ClassName.get("org.jspecify.annotations", "NullUnmarked");
    static final ClassName MEMORY_SEGMENT = ClassName.get("java.lang.foreign", "MemorySegment");
    static final ClassName BIG_DECIMAL = ClassName.get(BigDecimal.class);
    static final ClassName LIST = ClassName.get(List.class);
    static final ClassName MAP = ClassName.get(Map.class);
    static final ClassName OPTIONAL = ClassName.get(Optional.class);

    private static final Pattern GENERATED_NAME =
            Pattern.compile(".*__(Codecs?|BrowserCodec|ActorType|ActorTrait|Fields|Plain)");

    /** Ends the name of the class with accessors and records that is generated around a plain class. */
    static final String PLAIN = "__Plain";
    /** Begins the name of that class's handler for a method of the plain class. */
    static final String WRAPPER = "on$";

    /** The methods of lists and maps whose last argument becomes an element. */
    static final List<String> INSERTIONS = List.of("add", "insert", "set", "put");

    private Names() {}

    /** {@code p.Outer.Car} has {@code p.Outer$Car__Plain}, so that its records have their stored names once the suffix is left out. */
    static ClassName plain(ClassName actorType) {
        return ClassName.get(actorType.packageName(), String.join("$", actorType.simpleNames()) + PLAIN);
    }

    /** Whether an element is, or lies in, the class that is generated around a plain class. */
    static boolean isOfPlain(@Nullable Element element) {
        return element != null
                && (element.getSimpleName().toString().endsWith(PLAIN) || isOfPlain(element.getEnclosingElement()));
    }

    /** The name by which files and pages know a class. */
    static String stored(TypeElement type) {
        return ClassName.get(type).reflectionName().replace(PLAIN + "$", "$");
    }

    static String capitalized(String name) {
        return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }

    /**
     * The codec of a record: {@code p.Tick} has {@code p.Tick__Codec}. Those of records inside a class lie in one class,
     * since each file takes the compiler time: {@code p.Car.Tick} has {@code p.Car__Codecs.Tick__Codec}.
     */
    static ClassName codec(ClassName message) {
        List<String> names = message.simpleNames();
        return names.size() == 1 ? generated(message, "__Codec")
                : generated(message.topLevelClassName(), "__Codecs")
                        .nestedClass(joined(names.subList(1, names.size())) + "__Codec");
    }

    /** The definition of an actor type: {@code p.Outer.Car} has {@code p.Outer_Car__ActorType}. */
    static ClassName definition(ClassName actorType) {
        return generated(actorType, "__ActorType");
    }

    /** The constants for queries: {@code p.Car} has {@code p.Car__Fields}. */
    static ClassName fields(ClassName actorType) {
        return generated(actorType, "__Fields");
    }

    /** The definition of a trait that lives in pages: {@code p.Watcher} has {@code p.Watcher__ActorTrait}. */
    static ClassName traitDefinition(ClassName trait) {
        return generated(trait, "__ActorTrait");
    }

    /** What pages have to do with a record: {@code p.Car.Tick} has {@code p.Car_Tick__BrowserCodec}. */
    static ClassName browserCodec(ClassName message) {
        return generated(message, "__BrowserCodec");
    }

    private static ClassName generated(ClassName type, String suffix) {
        return ClassName.get(type.packageName(), joined(type.simpleNames()) + suffix);
    }

    private static String joined(List<String> simpleNames) {
        return String.join("_", simpleNames).replace('$', '_');
    }

    /** Whether the processor wrote a class, as far as the name tells. */
    static boolean isGenerated(TypeElement type) {
        return GENERATED_NAME.matcher(type.getSimpleName()).matches();
    }

    /** The class names from the outermost class inwards, as a person would write them: {@code Outer.Car}. */
    static String display(TypeElement type) {
        // ClassName throws for a class inside a method, which the checks of method bodies meet.
        for (Element around = type; around instanceof TypeElement each; around = each.getEnclosingElement()) {
            if (each.getNestingKind() == NestingKind.LOCAL || each.getNestingKind() == NestingKind.ANONYMOUS) {
                return type.getSimpleName().toString();
            }
        }
        String name = String.join(".", ClassName.get(type).simpleNames());
        return isOfPlain(type) ? name.replace(PLAIN, "").replace('$', '.') : name;
    }

    /** The name of a method or variable for a class: {@code tick} for {@code Tick}. */
    static String decapitalized(String simpleName) {
        return simpleName.substring(0, 1).toLowerCase(Locale.ROOT) + simpleName.substring(1);
    }

    static TypeName raw(TypeName type) {
        return type instanceof ParameterizedTypeName generic ? generic.rawType() : type;
    }

    static String simpleName(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /** The name by which queries know a field, such as {@code HOME_CITY} for {@code home.city}. */
    static String constant(String path) {
        return path.replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|[.$]", "_").toUpperCase(Locale.ROOT);
    }

    /** A type as it is written with an annotation of types, which must stand right before the simple name. */
    static String annotated(String type, String annotation) {
        return type.replaceFirst("^(\\w+\\.)*", "$0" + annotation + " ");
    }

    /**
     * The annotations of every generated class: who wrote it, and that checkers of style and of nullness should pass
     * it by. Users may deprecate what generated code must still call. Annotations of a module that the user's module
     * does not read are left out.
     */
    // @Generated("io.kay.processor.KayProcessor")
    // @NullUnmarked
    // @SuppressWarnings({"all", "deprecation", "doclint", "removal"})
    static List<AnnotationSpec> generatedAnnotations(Mirrors mirrors, TypeElement origin) {
        List<AnnotationSpec> annotations = new ArrayList<>();
        if (mirrors.canName(GENERATED, origin)) {
            annotations.add(
                    AnnotationSpec.builder(GENERATED).addMember("value", "$S", PROCESSOR.canonicalName()).build());
        }
        if (mirrors.canName(NULL_UNMARKED, origin)) {
            annotations.add(AnnotationSpec.builder(NULL_UNMARKED).build());
        }
        annotations.add(AnnotationSpec.builder(SuppressWarnings.class)
                .addMember("value", "{$S, $S, $S, $S}", "all", "deprecation", "doclint", "removal")
                .build());
        return annotations;
    }

    // @Override public void write(
    static MethodSpec.Builder overriding(String method) {
        return MethodSpec.methodBuilder(method).addAnnotation(Override.class).addModifiers(Modifier.PUBLIC);
    }
}
