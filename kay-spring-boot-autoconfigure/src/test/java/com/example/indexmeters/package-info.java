/** An application with an index, for its meters. */
@NullMarked
package com.example.indexmeters;

import org.jspecify.annotations.NullMarked;
