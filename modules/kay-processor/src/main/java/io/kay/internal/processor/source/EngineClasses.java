package io.kay.internal.processor.source;

import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.util.Elements;

/** The exceptions for the engine's own classes, on which the processor runs to generate the built-in actor types. */
public final class EngineClasses {

    private static final Set<String> WITH_OWN_CODECS = Set.of("io.kay.domain.DomainListener",
            "io.kay.internal.message.LateAnswer", "io.kay.internal.storage.parking.ParkedBirth",
            "io.kay.subscription.SubscriptionListener", "io.kay.transaction.Missing",
            "io.kay.transaction.Taken");
    private static final Set<String> BUILT_IN = Set.of("io.kay.internal.transaction.Claim",
            "io.kay.internal.transaction.KeyEntry", "io.kay.internal.transaction.Receipt");

    private EngineClasses() {}

    /** Whether the engine's sources have the codecs of a class, so that the processor must leave it alone. */
    public static boolean hasOwnCodecs(Element type) {
        return WITH_OWN_CODECS.contains(type.toString());
    }

    /** Whether a class is a built-in actor type, or a message of one. */
    public static boolean isBuiltIn(Element type) {
        return BUILT_IN.contains(type.toString()) || BUILT_IN.contains(String.valueOf(type.getEnclosingElement()));
    }

    /**
     * Whether a class belongs to the engine and is no actor type. Such a class implements what handlers use, so the
     * rules for their code do not hold in it. A compiler may see only some of the sources, or not the module.
     */
    public static boolean isRuntime(Element type, Elements elements, Sources sources) {
        return !isBuiltIn(type) && (elements.getModuleOf(type).getQualifiedName().contentEquals("io.kay.engine")
                || BUILT_IN.stream().anyMatch(sources::contains));
    }
}
