package io.kay.spring.boot.transaction;

import java.util.regex.Pattern;

import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Tells a query from a statement that may write. Not all databases enforce a read-only connection, so the text decides.
 * What a function does is left to {@link ReadOnlyUse}.
 */
final class SqlText {

    private static final Pattern QUOTED =
            Pattern.compile("'[^']*'|\"[^\"]*\"|`[^`]*`|--[^\n]*|/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern QUERY = Pattern.compile("(?i)[\\s(]*(select|with|values|table|show|explain)\\b");
    /** A write within a query or behind it. A lock {@code for update} and a function {@code insert(…)} are none. */
    private static final Pattern WRITE = Pattern.compile(
            "(?i)\\binto\\b|\\bdelete\\s+from\\b|\\bupdate\\s+(\\S+\\s+){1,4}set\\b|;\\s*[^\\s;]");
    private static final Pattern DRAWS = Pattern.compile("(?i)\\s*select\\s+nextval\\s*\\((\\?|'[^']*')\\)\\s*;?\\s*");

    private SqlText() {}

    /** Whether it takes a number of a sequence, which no rollback gives back, but a read-only transaction refuses. */
    static boolean onlyDraws(String sql) {
        return DRAWS.matcher(sql).matches();
    }

    /** Returns a query, and throws for anything else. The message leaves out the text, which may have values. */
    static String requireQuery(String sql, String origin) {
        String bare =
                QUOTED.matcher(sql).replaceAll(quoted -> "-/".indexOf(sql.charAt(quoted.start())) < 0 ? "x" : " ");
        if (!QUERY.matcher(bare).lookingAt() || WRITE.matcher(bare).find()) {
            throw new IllegalTransactionStateException("A SQL statement may write, but " + origin + " has only kay's"
                    + " transaction, which could not take that back. " + Databases.WAYS_OUT);
        }
        return sql;
    }
}
