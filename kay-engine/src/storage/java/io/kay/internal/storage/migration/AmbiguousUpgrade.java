package io.kay.internal.storage.migration;

/** The cause of a refusal to drop values that may only have a new name. Spring's failure analysis finds it. */
public final class AmbiguousUpgrade extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String annotation;
    private final String discardFields;

    /**
     * @param findings a line for each actor type or message class, each after a line break
     * @param annotation what the first finding needs if it is a renamed field
     * @param discardFields the value of the setting that accepts all findings
     */
    AmbiguousUpgrade(String findings, String annotation, String discardFields) {
        super("This version would drop stored values and also adds fields, as a rename does. The start is refused, and"
                + " the stored state is unchanged:" + findings, null, false, false);
        this.annotation = annotation;
        this.discardFields = discardFields;
    }

    /** {@return the two ways out} */
    public String remedy() {
        return "If a field was renamed, annotate its new getter or record component with the old name, as in "
                + annotation + ". If its values may be lost, name it in kay.snapshot.discard-fields (builder:"
                + " discardFields). For all of them: kay.snapshot.discard-fields=" + discardFields;
    }
}
