/** An actor type whose key is a record, and whose handler can be held. */
@NullMarked
package com.example.keys;

import org.jspecify.annotations.NullMarked;
