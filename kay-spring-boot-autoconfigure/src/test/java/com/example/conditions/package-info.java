/** Tests the times, entries and constants of conditions. */
@NullMarked
package com.example.conditions;

import org.jspecify.annotations.NullMarked;
