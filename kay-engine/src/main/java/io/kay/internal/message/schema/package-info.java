/** The schemas of messages: what their bytes mean, without their classes. */
@NullMarked
package io.kay.internal.message.schema;

import org.jspecify.annotations.NullMarked;
