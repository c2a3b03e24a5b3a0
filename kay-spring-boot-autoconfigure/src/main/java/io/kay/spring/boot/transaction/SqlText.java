package io.kay.spring.boot.transaction;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Tells what a statement does from its text, as not all databases enforce a read-only connection. What a function does is
 * left to {@link SqlFunctions} and {@link ReadOnlyUse}. Messages leave out the text, which may have values.
 */
final class SqlText {

    /** For how long a statement changes the settings of its connection, in rising order. */
    enum Setting {
        NONE, TRANSACTION, SESSION;

        Setting or(Setting other) {
            return compareTo(other) < 0 ? other : this;
        }
    }

    private static final Pattern QUOTED =
            Pattern.compile("'[^']*'|\"[^\"]*\"|`[^`]*`|--[^\n]*|/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern QUERY = Pattern.compile("(?i)[\\s(]*(select|with|values|table|show|explain)\\b");
    /** A write within a query or behind it. A lock {@code for update} and a function {@code insert(…)} are none. */
    private static final Pattern WRITE = Pattern.compile(
            "(?i)\\binto\\b|\\bdelete\\s+from\\b|\\bupdate\\s+(\\S+\\s+){1,4}set\\b|;\\s*[^\\s;]");
    private static final Pattern DRAWS = Pattern.compile("(?i)\\s*select\\s+nextval\\s*\\((\\?|'[^']*')\\)\\s*;?\\s*");

    /** A {@code set} or {@code reset} that reaches no further than the connection, and leaves it read-only. */
    private static final Pattern SET = Pattern.compile("""
            (?ix) \\s* (
                set \\s+ transaction \\s+ read \\s+ only \\s*$
              | set \\s+ ((local|session) \\s+)?+ (?! (password|autocommit|\\w*read_only) \\b (?!\\.))
                    ((role|schema|time \\s+ zone|authorization) \\b | @?[\\w.]+ \\s* (:?=|\\bto\\b))
              | reset \\s+ (role|search_path|\\w+\\.[\\w.]+) \\b)""");
    /** What precedes a command in a function. */
    private static final String START = "^|;|\\$|\\b(?:begin|then|else|loop)\\b";
    private static final Pattern SET_IN_CODE =
            Pattern.compile("(?i)(?:" + START + "|')\\s*(?:re)?set\\s+(local\\b|transaction\\b)?");
    private static final Pattern SET_CONFIG = Pattern.compile("(?i)\\bset_config\"?\\s*\\(");
    private static final Pattern ENDS_TRUE = Pattern.compile("(?i),\\s*true\\s*\\)$");
    /** MySQL and H2 assign a variable of the session within a query. */
    private static final Pattern ASSIGNS = Pattern.compile("(?i)@\\w+\\s*:=|\\bset\\s*\\(\\s*@");
    private static final Pattern KEEPS_CONSTANT =
            Pattern.compile("set_config|set|cast|varchar|coalesce|nullif|concat|lower|upper|trim");
    private static final Pattern FROM = Pattern.compile("(?i)\\bfrom\\b(?!\\s+dual\\b)");

    private static final Pattern CALL = Pattern.compile("(?U)(?:\"([^\"]+)\"|\\b([\\w$]++))\\s*\\(");
    /** The usual words before a parenthesis that have no effect. Any other costs a look into the catalog. */
    private static final Set<String> PLAIN = Set.of(("select from join on using where and or not in exists any all some"
            + " as values union intersect except lateral by having over filter group distinct case when then else between"
            + " like limit offset row array cast extract coalesce nullif greatest least count sum min max avg abs round"
            + " lower upper trim length substring replace concat now date_trunc to_char array_agg string_agg unnest"
            + " row_number rank varchar char numeric decimal timestamp current_setting set_config").split(" "));

    /** Their effect belongs to the transaction or the session of one connection, or no rollback undoes it. */
    private static final Pattern NEEDS_CONNECTION = Pattern.compile("pg_notify|pg_(try_)?advisory_\\w+|currval|lastval"
            + "|setseed|pg_logical_emit_message|pg_export_snapshot|dblink_exec|get_lock|release_lock");
    private static final Pattern LOCKS = Pattern.compile("(?i)\\bfor\\s+(no\\s+key\\s+|key\\s+)?(update|share)\\b"
            + "|\\block\\s+in\\s+share\\s+mode\\b|[(,]\\s*(updlock|holdlock|xlock|tablockx)\\s*[,)]");
    private static final Pattern COMMAND_IN_CODE = Pattern.compile(
            "(?i)(?:" + START + "|\\bexecute\\s+(?:format\\s*\\(\\s*)?')\\s*"
                    + "(notify|listen|lock)\\s+(?!:?=)\\S");

    private SqlText() {}

    /** Whether it takes a number of a sequence, which no rollback gives back, but a read-only transaction refuses. */
    static boolean onlyDraws(String sql) {
        return DRAWS.matcher(sql).matches();
    }

    /** Returns a query or a setting of the connection, and throws for anything else. */
    static String requireQuery(String sql, String origin) {
        String bare = without("'\"`", sql);
        if (!(QUERY.matcher(bare).lookingAt() || SET.matcher(bare).lookingAt()) || WRITE.matcher(bare).find()) {
            throw new IllegalTransactionStateException("A SQL statement may write, but " + origin + " has only kay's"
                    + " transaction, which could not take that back. " + Databases.WAYS_OUT);
        }
        return sql;
    }

    /** What a query or a setting changes by its own text. Throws if it has an effect that kay cannot keep. */
    static Setting ofStatement(String sql, String origin) {
        String bare = without("'\"`", sql);
        if (LOCKS.matcher(bare).find()) {
            throw cannotKeep("locks rows", origin);
        }
        String code = without("'", sql);
        requireNoLostCall(code, "", origin);
        return ofSetConfig(code).or(SET.matcher(bare).lookingAt() ? ofSet(bare) : Setting.NONE)
                .or(ASSIGNS.matcher(bare).find() ? Setting.SESSION : Setting.NONE);
    }

    /** The same for the body of a function. Its strings count as code, since it may execute them. */
    static Setting ofFunction(String name, String body, String origin) {
        String code = without("", body);
        String within = " in the function " + name;
        Matcher command = COMMAND_IN_CODE.matcher(code);
        if (command.find()) {
            throw cannotKeep("runs " + command.group(1).toUpperCase(Locale.ROOT) + within, origin);
        }
        requireNoLostCall(code, within, origin);
        return ofSetConfig(code).or(ofSet(code));
    }

    /** The names of the functions that a statement may call, without those that are known to be plain. */
    static Set<String> functionsOfStatement(String sql) {
        return functions(without("'", sql));
    }

    static Set<String> functionsOfBody(String body) {
        return functions(without("", body));
    }

    static boolean readsTable(String sql) {
        return FROM.matcher(without("'\"`", sql)).find();
    }

    /** Whether a setting takes its value from a table or a function, so that a second execution may set another. */
    static boolean computesValue(String sql) {
        return readsTable(sql)
                || calls(without("'", sql)).anyMatch(KEEPS_CONSTANT.asMatchPredicate().negate());
    }

    private static Setting ofSet(String code) {
        return SET_IN_CODE.matcher(code)
                .results()
                .map(set -> set.group(1) == null ? Setting.SESSION : Setting.TRANSACTION)
                .reduce(Setting.NONE, Setting::or);
    }

    /** The last argument says whether the value ends with the transaction. */
    private static Setting ofSetConfig(String code) {
        return SET_CONFIG.matcher(code).results().map(call -> {
            int end = call.end();
            for (int depth = 1; depth > 0 && end < code.length(); end++) {
                depth += code.charAt(end) == '(' ? 1 : code.charAt(end) == ')' ? -1 : 0;
            }
            return ENDS_TRUE.matcher(code).region(call.end(), end).find() ? Setting.TRANSACTION : Setting.SESSION;
        }).reduce(Setting.NONE, Setting::or);
    }

    private static void requireNoLostCall(String code, String within, String origin) {
        calls(code).filter(NEEDS_CONNECTION.asMatchPredicate()).findFirst().ifPresent(name -> {
            throw cannotKeep("calls " + name + within, origin);
        });
    }

    private static RuntimeException cannotKeep(String effect, String origin) {
        return new IllegalTransactionStateException("A SQL query " + effect + ", but " + origin + " has only kay's"
                + " transaction, which rolls back and returns its connection after each read. To keep others out, call an"
                + " actor, which stays locked until the end. For any other effect, the database needs a transaction. "
                + Databases.WAYS_OUT);
    }

    private static Set<String> functions(String code) {
        return calls(code).filter(name -> !PLAIN.contains(name)).collect(Collectors.toSet());
    }

    private static Stream<String> calls(String code) {
        return CALL.matcher(code)
                .results()
                .map(call -> call.group(1) != null ? call.group(1) : call.group(2).toLowerCase(Locale.ROOT));
    }

    /** Removes the comments, and puts a placeholder for what stands in one of the given quotes. */
    private static String without(String quotes, String sql) {
        return QUOTED.matcher(sql).replaceAll(quoted -> {
            char first = sql.charAt(quoted.start());
            return first == '-' || first == '/' ? " " : quotes.indexOf(first) < 0 ? "$0" : first == '\'' ? " x " : "x";
        });
    }
}
