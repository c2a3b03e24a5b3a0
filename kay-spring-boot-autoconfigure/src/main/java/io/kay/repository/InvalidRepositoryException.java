package io.kay.repository;

/** A repository cannot be derived. The message names the method and what would be right. */
public final class InvalidRepositoryException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    InvalidRepositoryException(String what, IllegalArgumentException reason) {
        super(what + " cannot be derived. " + reason.getMessage(), reason);
    }
}
