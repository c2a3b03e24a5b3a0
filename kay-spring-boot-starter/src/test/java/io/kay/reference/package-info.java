/** Generates the references of properties, meters and routes from the code, and checks that the pages are current. */
@NullMarked
package io.kay.reference;

import org.jspecify.annotations.NullMarked;
