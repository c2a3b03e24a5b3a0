/** What happens when handlers throw: what is paused, what is kept, and how it resumes. */
@NullMarked
package io.kay.internal.panic;

import org.jspecify.annotations.NullMarked;
