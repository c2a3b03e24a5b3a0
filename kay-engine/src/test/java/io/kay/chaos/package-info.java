/** With commits, no kill, power cut or failing disk contradicts what a system has told the outside. */
@NullMarked
package io.kay.chaos;

import org.jspecify.annotations.NullMarked;
