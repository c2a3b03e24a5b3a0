package io.kay.gateway;

/** A message of a page is refused, although its bytes are in order. */
public final class PageRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final PageRefusal refusal;
    private final String detail;

    public PageRefusedException(PageRefusal refusal) {
        this(refusal, "");
    }

    /**
     * Has no stack trace: pages can cause it as often as they like.
     *
     * @param detail what the page shows instead of its own text for the refusal
     */
    PageRefusedException(PageRefusal refusal, String detail) {
        super(refusal.name(), null, false, false);
        this.refusal = refusal;
        this.detail = detail;
    }

    String detail() {
        return detail;
    }

    PageRefusal refusal() {
        return refusal;
    }
}
