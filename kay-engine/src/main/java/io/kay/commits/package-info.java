/** What an application chooses and catches when its system makes commits. */
@NullMarked
package io.kay.commits;

import org.jspecify.annotations.NullMarked;
