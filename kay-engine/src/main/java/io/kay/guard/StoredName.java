package io.kay.guard;

/** The name by which files, other machines and operators know the class of a message. */
public final class StoredName {

    /** Ends the name of the class that is generated around a plain actor class. */
    public static final String PLAIN = "__Plain";

    private StoredName() {}

    /** The method {@code Wallet.deposit} has the name that a record {@code Wallet.Deposit} has, so one can replace the other. */
    public static String of(Class<?> message) {
        String name = message.getName();
        int mark = name.indexOf(PLAIN + "$");
        return mark < 0 ? name : name.substring(0, mark) + name.substring(mark + PLAIN.length());
    }
}
