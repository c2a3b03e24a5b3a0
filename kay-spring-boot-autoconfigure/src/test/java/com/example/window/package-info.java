/** Tickets that are paged by position. */
@NullMarked
package com.example.window;

import org.jspecify.annotations.NullMarked;
