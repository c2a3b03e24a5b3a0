package io.kay.internal.dispatch;

import io.kay.annotation.ActorType;
import io.kay.annotation.InBrowser;
import io.kay.dispatch.MissingDefinitionException;
import io.kay.dispatch.StaleDefinitionException;

/**
 * Finds the generated definitions of actor types and traits by their names. That takes reflection, so it is separate from
 * what handlers and generated code reach. Any thread.
 */
public final class ActorTypeDefinitions {

    private ActorTypeDefinitions() {}

    /**
     * The generated definition of an actor class.
     *
     * @throws MissingDefinitionException if there is none
     * @throws IllegalArgumentException if the class is not an actor type, or is in a module that hides it from kay
     * @throws IllegalStateException if this engine cannot run the code that another version's processor generated
     * @throws StaleDefinitionException if the code was generated for other versions of the loaded classes
     */
    public static <A> ActorTypeDefinition<A> of(Class<A> type) {
        try {
            @SuppressWarnings("unchecked") // generated for this type and no other
            ActorTypeDefinition<A> definition = generated(type, ActorTypeDefinition.SUFFIX, ActorTypeDefinition.class);
            requireCurrent(definition);
            return definition;
        } catch (ClassNotFoundException e) {
            if (!type.isAnnotationPresent(ActorType.class)) {
                throw new IllegalArgumentException(type.getName() + " is not an actor type; give a class that"
                        + " is annotated @ActorType", e);
            }
            throw new MissingDefinitionException(type, e);
        }
    }

    /**
     * The generated definition of a trait whose instances live in pages of browsers.
     *
     * @throws MissingDefinitionException if there is none
     * @throws IllegalArgumentException if the class is not such a trait, or is in a module that hides it from kay
     * @throws StaleDefinitionException if the code was generated for other versions of the loaded classes
     */
    public static <T> ActorTraitDefinition<T> ofTrait(Class<T> trait) {
        try {
            @SuppressWarnings("unchecked") // generated for this trait and no other
            ActorTraitDefinition<T> definition =
                    generated(trait, ActorTraitDefinition.SUFFIX, ActorTraitDefinition.class);
            DefinitionCheck.require(definition.messages());
            return definition;
        } catch (ClassNotFoundException e) {
            if (!trait.isInterface() || !trait.isAnnotationPresent(InBrowser.class)) {
                throw new IllegalArgumentException(trait.getName() + " is not a trait of pages; give an interface that"
                        + " is annotated @ActorTrait and @InBrowser", e);
            }
            throw new MissingDefinitionException(trait, e);
        }
    }

    /**
     * Compares a definition and the codecs of its messages with the loaded classes.
     *
     * @param definition generated code
     * @throws StaleDefinitionException if it was generated for other versions of them
     */
    public static void requireCurrent(ActorTypeDefinition<?> definition) {
        DefinitionCheck.require(definition);
    }

    /**
     * Refuses a type whose code the processor could not check. A system calls it if it keeps its state.
     *
     * @throws IllegalStateException if the definition is {@link UncheckedCode}
     */
    public static void requireChecked(ActorTypeDefinition<?> definition) {
        if (definition.getClass().isAnnotationPresent(UncheckedCode.class)) {
            throw new IllegalStateException(definition.type().getName() + " was built by a compiler that shows kay no"
                    + " initializers and method bodies, such as Eclipse's, so it could store wrong values. Make a clean"
                    + " build with javac, by Maven or Gradle. In development, set kay.storage=memory, or"
                    + " kay.snapshot.discard-on-mismatch=true with a directory (builder: no snapshots and no store)");
        }
    }

    /** Whether the instances of an actor class or trait live in pages of browsers. */
    public static boolean livesInPages(Class<?> type) {
        return type.isAnnotationPresent(InBrowser.class);
    }

    /**
     * Checks the generated code of an actor class, if it has any, without running it.
     *
     * @throws IllegalStateException if this engine cannot run the code that another version's processor generated
     */
    public static void requireRunnable(Class<?> type) {
        try {
            requireVersion(type,
                    Class.forName(nameOf(type, ActorTypeDefinition.SUFFIX), false, type.getClassLoader()));
        } catch (ClassNotFoundException _) {
            // reported by of, if a system is to have the type
        } catch (NoClassDefFoundError | IncompatibleClassChangeError e) {
            throw StaleDefinitionException.lacks(type, e);
        }
    }

    private static void requireVersion(Class<?> type, Class<?> definition) {
        GeneratedVersion marked = definition.getAnnotation(GeneratedVersion.class);
        int version = marked != null ? marked.value() : 0;
        if (version != GeneratedVersion.CURRENT) {
            throw otherProcessor(type, version < GeneratedVersion.CURRENT ? "an older" : "a newer");
        }
    }

    static IllegalStateException otherProcessor(Class<?> type, String which) {
        return new IllegalStateException(type.getName() + " was compiled with " + which + " kay-processor; compile it"
                + " again, with the kay-processor of the same version as kay-engine");
    }

    private static String nameOf(Class<?> type, String suffix) {
        return type.getName().replace('$', '_') + suffix;
    }

    private static <D> D generated(Class<?> type, String suffix, Class<D> kind) throws ClassNotFoundException {
        String name = nameOf(type, suffix);
        try {
            Class<?> definition = Class.forName(name, false, type.getClassLoader());
            requireVersion(type, definition);
            DefinitionCheck.requireRecorded(type, definition);
            return definition.asSubclass(kind).getConstructor().newInstance();
        } catch (NoClassDefFoundError | IncompatibleClassChangeError e) {
            throw StaleDefinitionException.lacks(type, e);
        } catch (ClassNotFoundException e) {
            throw e;
        } catch (IllegalAccessException e) {
            throw new IllegalArgumentException("Module " + type.getModule().getName() + " hides " + name
                    + " from kay; add to its module-info.java: opens " + type.getPackageName() + " to "
                    + ActorTypeDefinition.class.getModule().getName() + ";", e);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof NoClassDefFoundError || e.getCause() instanceof IncompatibleClassChangeError) {
                throw StaleDefinitionException.lacks(type, e.getCause());
            }
            throw new IllegalStateException(
                    name + " was not written by this version of kay-processor; compile it again", e);
        }
    }
}
