/** What a new version of an application says about the state that an older one has stored. */
@NullMarked
package io.kay.upgrade;

import org.jspecify.annotations.NullMarked;
