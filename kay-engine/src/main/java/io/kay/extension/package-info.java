/** What the modules with built-in actors, such as {@code kay-events}, and the test kit hook into or share. */
@Internal
@NullMarked
package io.kay.extension;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
