/** What the checks share: their interface, their findings and waivers, and what they know of actor classes. */
@NullMarked
package io.kay.internal.processor.check;

import org.jspecify.annotations.NullMarked;
