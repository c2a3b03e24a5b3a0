/** The schemas of messages: what their bytes mean, without their classes. */
@Internal
@NullMarked
package io.kay.message.schema;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
