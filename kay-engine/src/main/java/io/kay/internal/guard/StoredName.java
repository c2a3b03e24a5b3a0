package io.kay.internal.guard;

/** The name by which files, other machines and operators know the class of a message. */
public final class StoredName {

    /** Ends the name of the class that is generated around a plain actor class. */
    public static final String PLAIN = "__Plain";

    /**
     * The classes of kay that have moved since their names were first stored: the present name, then the stored one.
     * An entry also covers the classes inside. What a release has stored stays, so never change a stored name.
     */
    private static final String[][] MOVED = {
            {"io.kay.internal.message.LateAnswer", "io.kay.message.LateAnswer"},
            {"io.kay.internal.reply.Throttled", "io.kay.reply.Throttled"},
            {"io.kay.internal.storage.parking.Overtaken", "io.kay.parking.run.Overtaken"},
            {"io.kay.internal.storage.parking.ParkedBirth", "io.kay.parking.run.ParkedBirth"},
            {"io.kay.internal.transaction.Claim", "io.kay.turn.transaction.Claim"},
            {"io.kay.internal.transaction.KeyEntry", "io.kay.turn.transaction.KeyEntry"},
            {"io.kay.internal.transaction.Receipt", "io.kay.turn.transaction.Receipt"}};

    private StoredName() {}

    /** The method {@code Wallet.deposit} has the name that a record {@code Wallet.Deposit} has, so one can replace the other. */
    public static String of(Class<?> message) {
        String name = message.getName();
        int mark = name.indexOf(PLAIN + "$");
        return mark < 0 ? beforeMove(name) : name.substring(0, mark) + name.substring(mark + PLAIN.length());
    }

    /** Whether a class of message is the record that is generated for the calls of a plain class's method. */
    public static boolean isOfCall(Class<?> message) {
        return message.getName().indexOf(PLAIN + "$") >= 0;
    }

    private static String beforeMove(String name) {
        for (String[] moved : MOVED) {
            int end = moved[0].length();
            if (name.startsWith(moved[0]) && (name.length() == end || name.charAt(end) == '$')) {
                return moved[1] + name.substring(end);
            }
        }
        return name;
    }
}
