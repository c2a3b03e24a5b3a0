/** The wallet before its migration. */
@NullMarked
package com.example.wallets.before;

import org.jspecify.annotations.NullMarked;
