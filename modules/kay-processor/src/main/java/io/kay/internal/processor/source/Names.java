package io.kay.internal.processor.source;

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
public final class Names {

    public static final ClassName ACTOR_TYPE = ClassName.get("io.kay.annotation", "ActorType");
    public static final ClassName ACTOR_TRAIT = ClassName.get("io.kay.annotation", "ActorTrait");
    public static final ClassName CALLER = ClassName.get("io.kay.annotation", "Caller");
    public static final ClassName CHECK_RETURN_VALUE = ClassName.get("io.kay.annotation", "CheckReturnValue");
    public static final ClassName ESSENTIAL = ClassName.get("io.kay.annotation", "Essential");
    public static final ClassName EXPIRE_WHEN_IDLE = ClassName.get("io.kay.annotation", "ExpireWhenIdle");
    public static final ClassName FORMERLY = ClassName.get("io.kay.annotation", "Formerly");
    public static final ClassName FROM_BROWSER = ClassName.get("io.kay.annotation", "FromBrowser");
    public static final ClassName HIDDEN = ClassName.get("io.kay.hidden", "Hidden");
    public static final ClassName IN_BROWSER = ClassName.get("io.kay.annotation", "InBrowser");
    public static final ClassName INDEX = ClassName.get("io.kay.index", "Index");
    public static final ClassName ORDERED_INDEX = ClassName.get("io.kay.index", "OrderedIndex");
    public static final ClassName KEY = ClassName.get("io.kay.annotation", "Key");
    public static final ClassName LATEST = ClassName.get("io.kay.annotation", "Latest");
    public static final ClassName MAX_LENGTH = ClassName.get("io.kay.annotation", "MaxLength");
    public static final ClassName ON_ALARM = ClassName.get("io.kay.annotation", "OnAlarm");
    public static final ClassName PUBLISHES = ClassName.get("io.kay.events", "Publishes");
    public static final ClassName RECEIVE = ClassName.get("io.kay.annotation", "Receive");
    public static final ClassName REFUSAL = ClassName.get("io.kay.failure", "Refusal");
    public static final ClassName SPAWN = ClassName.get("io.kay.annotation", "Spawn");

    public static final ClassName ACTOR = ClassName.get("io.kay", "Actor");
    public static final ClassName ALARM = ClassName.get("io.kay", "Alarm");
    public static final ClassName SEEDED_RANDOM = ClassName.get("io.kay.sim", "SeededRandom");
    public static final ClassName FATE = ClassName.get("io.kay", "Fate");
    public static final ClassName ID = ClassName.get("io.kay", "Id");
    public static final ClassName KEYED_SPAWNING = ClassName.get("io.kay", "KeyedSpawning");
    public static final ClassName MESSAGE = ClassName.get("io.kay", "Message");
    public static final ClassName QUESTION = ClassName.get("io.kay", "Question");
    public static final ClassName SPAWNING = ClassName.get("io.kay", "Spawning");
    public static final ClassName WORLD = ClassName.get("io.kay", "World");

    public static final ClassName COLUMNS = ClassName.get("io.kay.internal.row", "Columns");
    public static final ClassName ELEMENT_CODEC = ClassName.get("io.kay.internal.row", "ElementCodec");
    public static final ClassName FIELD_KIND = ClassName.get("io.kay.internal.row", "FieldKind");
    public static final ClassName ROWS = ClassName.get("io.kay.internal.row", "Rows");
    public static final ClassName ROW_ACCESS = ClassName.get("io.kay.internal.row", "RowAccess");
    public static final ClassName STATE_FIELD = ClassName.get("io.kay.internal.row", "StateField");
    public static final ClassName STATE_LAYOUT = ClassName.get("io.kay.internal.row", "StateLayout");
    public static final ClassName TAILS = ClassName.get("io.kay.internal.row", "Tails");

    public static final ClassName BLOCK = ClassName.get("io.kay.message", "Block");
    public static final ClassName BLOCK_CHECK = ClassName.get("io.kay.internal.message", "BlockCheck");
    public static final ClassName BROWSER_CODEC = ClassName.get("io.kay.internal.message", "BrowserCodec");
    public static final ClassName BROWSER_IDS = ClassName.get("io.kay.internal.message", "BrowserIds");
    public static final ClassName DECIMALS = ClassName.get("io.kay.internal.message", "Decimals");
    public static final ClassName MESSAGE_CODEC = ClassName.get("io.kay.internal.message", "MessageCodec");
    public static final ClassName QUESTION_CODEC = ClassName.get("io.kay.internal.message", "QuestionCodec");

    public static final ClassName ACTOR_TRAIT_DEFINITION =
            ClassName.get("io.kay.internal.dispatch", "ActorTraitDefinition");
    public static final ClassName ACTOR_TYPE_DEFINITION =
            ClassName.get("io.kay.internal.dispatch", "ActorTypeDefinition");
    public static final ClassName DEPENDENCIES = ClassName.get("io.kay.dispatch", "Dependencies");
    /** The same as {@code GeneratedVersion.CURRENT} of the engine, which the processor does not depend on. */
    private static final int GENERATED_VERSION = 11;
    /** On each definition, so that an engine can refuse code that it cannot run. */
    public static final AnnotationSpec VERSION =
            AnnotationSpec.builder(ClassName.get("io.kay.internal.dispatch", "GeneratedVersion"))
                    .addMember("value", "$L", GENERATED_VERSION)
                    .build();
    public static final ClassName ANSWERS_LATER = ClassName.get("io.kay.plain", "AnswersLater");
    public static final ClassName KEYED_BY = ClassName.get("io.kay.internal.row.form", "KeyedBy");
    public static final ClassName DISPATCHER = ClassName.get("io.kay.internal.dispatch", "Dispatcher");
    public static final ClassName KEY_DEFINITION = ClassName.get("io.kay.internal.dispatch", "KeyDefinition");

    /** The class of the processor, which names all the others here: it is not referred to. */
    public static final ClassName KEY_ADDRESS = ClassName.get("io.kay", "KeyAddress");
    public static final ClassName MIGRATION = ClassName.get("io.kay.migration", "Migration");
    static final ClassName PROCESSOR = ClassName.get("io.kay.processor", "KayProcessor");

    static final ClassName GENERATED = ClassName.get("javax.annotation.processing", "Generated");
    static final ClassName NULL_UNMARKED = ClassName.get("org.jspecify.annotations", "NullUnmarked");
    public static final ClassName MEMORY_SEGMENT = ClassName.get("java.lang.foreign", "MemorySegment");
    public static final ClassName BIG_DECIMAL = ClassName.get(BigDecimal.class);
    public static final ClassName LIST = ClassName.get(List.class);
    public static final ClassName MAP = ClassName.get(Map.class);
    public static final ClassName OPTIONAL = ClassName.get(Optional.class);

    private static final Pattern GENERATED_NAME =
            Pattern.compile(".*__(Codecs?|BrowserCodec|ActorType|ActorTrait|Fields|Plain)");

    /** Ends the name of the class with accessors and records that is generated around a plain class. */
    public static final String PLAIN = "__Plain";
    /** Begins the name of that class's handler for a method of the plain class. */
    public static final String WRAPPER = "on$";

    /** The methods of lists and maps whose last argument becomes an element. */
    public static final List<String> INSERTIONS = List.of("add", "insert", "set", "put");

    private Names() {}

    /** {@code p.Outer.Car} has {@code p.Outer$Car__Plain}, so that its records have their stored names once the suffix is left out. */
    public static ClassName plain(ClassName actorType) {
        return ClassName.get(actorType.packageName(), String.join("$", actorType.simpleNames()) + PLAIN);
    }

    /** Whether an element is, or lies in, the class that is generated around a plain class. */
    public static boolean isOfPlain(@Nullable Element element) {
        return element != null
                && (element.getSimpleName().toString().endsWith(PLAIN) || isOfPlain(element.getEnclosingElement()));
    }

    /** The name by which files and pages know a class. */
    public static String stored(TypeElement type) {
        return ClassName.get(type).reflectionName().replace(PLAIN + "$", "$");
    }

    public static String capitalized(String name) {
        return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }

    /**
     * The codec of a record: {@code p.Tick} has {@code p.Tick__Codec}. Those of records inside a class lie in one class,
     * since each file takes the compiler time: {@code p.Car.Tick} has {@code p.Car__Codecs.Tick__Codec}.
     */
    public static ClassName codec(ClassName message) {
        List<String> names = message.simpleNames();
        return names.size() == 1 ? generated(message, "__Codec")
                : generated(message.topLevelClassName(), "__Codecs")
                        .nestedClass(joined(names.subList(1, names.size())) + "__Codec");
    }

    /** The definition of an actor type: {@code p.Outer.Car} has {@code p.Outer_Car__ActorType}. */
    public static ClassName definition(ClassName actorType) {
        return generated(actorType, "__ActorType");
    }

    /** The constants for queries: {@code p.Car} has {@code p.Car__Fields}. */
    public static ClassName fields(ClassName actorType) {
        return generated(actorType, "__Fields");
    }

    /** The definition of a trait that lives in pages: {@code p.Watcher} has {@code p.Watcher__ActorTrait}. */
    public static ClassName traitDefinition(ClassName trait) {
        return generated(trait, "__ActorTrait");
    }

    /** What pages have to do with a record: {@code p.Car.Tick} has {@code p.Car_Tick__BrowserCodec}. */
    public static ClassName browserCodec(ClassName message) {
        return generated(message, "__BrowserCodec");
    }

    private static ClassName generated(ClassName type, String suffix) {
        return ClassName.get(type.packageName(), joined(type.simpleNames()) + suffix);
    }

    private static String joined(List<String> simpleNames) {
        return String.join("_", simpleNames).replace('$', '_');
    }

    /** Whether the processor wrote a class, as far as the name tells. */
    public static boolean isGenerated(TypeElement type) {
        return GENERATED_NAME.matcher(type.getSimpleName()).matches();
    }

    /** The class names from the outermost class inwards, as a person would write them: {@code Outer.Car}. */
    public static String display(TypeElement type) {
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
    public static String decapitalized(String simpleName) {
        return simpleName.substring(0, 1).toLowerCase(Locale.ROOT) + simpleName.substring(1);
    }

    public static TypeName raw(TypeName type) {
        return type instanceof ParameterizedTypeName generic ? generic.rawType() : type;
    }

    public static String simpleName(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /** The name by which queries know a field, such as {@code HOME_CITY} for {@code home.city}. */
    public static String constant(String path) {
        return path.replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|[.$]", "_").toUpperCase(Locale.ROOT);
    }

    /** A type as it is written with an annotation of types, which must stand right before the simple name. */
    public static String annotated(String type, String annotation) {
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
    public static List<AnnotationSpec> generatedAnnotations(Mirrors mirrors, TypeElement origin) {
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
    public static MethodSpec.Builder overriding(String method) {
        return MethodSpec.methodBuilder(method).addAnnotation(Override.class).addModifiers(Modifier.PUBLIC);
    }
}
