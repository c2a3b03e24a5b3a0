/** The build compiles {@code src/main/java} once more as this module, without the other floors. It is in no jar. */
module io.kay.core {
    requires jdk.management;
    requires jdk.unsupported;
    requires org.jctools.core.jdk11;
    requires org.slf4j;
    requires static java.instrument;
    requires static java.sql;
    requires static org.jspecify;

    uses io.kay.internal.dispatch.plain.CallChecks.Provider;
}
