/** Reads the instances, keys and messages that another version of the application has stored. */
@Internal
@NullMarked
package io.kay.migration;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
