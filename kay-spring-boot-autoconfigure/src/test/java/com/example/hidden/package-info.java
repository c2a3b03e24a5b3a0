/** An actor that hides most of its values. */
@NullMarked
package com.example.hidden;

import org.jspecify.annotations.NullMarked;
