package io.kay.internal.lifecycle;

/**
 * Build tools leave on the class path what an application's module does not require, such as the test kit. No
 * qualified export of {@code module-info.java} can name the class path, so kay's other jars ask for theirs here.
 */
public final class EngineModule {

    private EngineModule() {}

    /** If the class is on the class path, and the engine is not, lets each see the other. */
    public static void shareWith(Class<?> part) {
        Module engine = EngineModule.class.getModule();
        if (engine.isNamed() && !part.getModule().isNamed()) {
            engine.addReads(part.getModule()); // for Reactor
            engine.getPackages().forEach(name -> engine.addExports(name, part.getModule()));
        }
    }
}
