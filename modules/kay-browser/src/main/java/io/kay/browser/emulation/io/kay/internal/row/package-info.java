/**
 * Classes of the engine that a page does without. {@link io.kay.browser.JdkSubstitutions} puts these in their place.
 */
@Internal
@NullMarked
package io.kay.browser.emulation.io.kay.internal.row;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
