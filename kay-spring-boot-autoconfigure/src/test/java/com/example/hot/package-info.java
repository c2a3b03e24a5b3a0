/** An actor type for the lists of hot, backlogged and large instances. */
@NullMarked
package com.example.hot;

import org.jspecify.annotations.NullMarked;
