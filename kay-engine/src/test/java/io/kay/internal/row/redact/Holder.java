package io.kay.internal.row.redact;

/** Has a field whose type only its heir knows. */
abstract class Holder<T> {

    abstract T favourite();

    abstract void favourite(T value);
}
