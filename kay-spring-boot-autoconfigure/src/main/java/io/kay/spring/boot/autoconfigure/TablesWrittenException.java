package io.kay.spring.boot.autoconfigure;

/** The start ended after {@code kay.tables.schema} was carried out. It is no error. */
final class TablesWrittenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    TablesWrittenException(String schema, long instances, long messages, long altered) {
        super("The tables were written to the schema " + schema + ": " + instances + " instances, and " + messages
                + " messages under way."
                + (altered == 0 ? ""
                        : " PostgreSQL cannot hold " + altered
                                + " values as they are; see the Javadoc of the package io.kay.jdbc."));
    }
}
