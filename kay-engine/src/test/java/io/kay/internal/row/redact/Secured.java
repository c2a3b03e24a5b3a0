package io.kay.internal.row.redact;

import io.kay.annotation.ActorTrait;
import io.kay.hidden.Hidden;

/** Marks a field by its setter. */
@ActorTrait
interface Secured {

    String hash();

    @Hidden
    void hash(String value);
}
