/** Wallets that tests watch in the inspector. */
@NullMarked
package com.example.wallets.after;

import org.jspecify.annotations.NullMarked;
