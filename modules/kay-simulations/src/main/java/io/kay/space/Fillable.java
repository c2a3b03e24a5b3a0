package io.kay.space;

import io.kay.api.Internal;
import io.kay.internal.space.SharedSpace;

/** What the phases of a run can {@linkplain io.kay.runs.RunBuilder#fills fill}: a {@link Space} or a {@link Layer}. */
public sealed interface Fillable permits Space, Layer {

    /** {@return the side of it that a run drives} */
    @Internal
    SharedSpace shared();
}
