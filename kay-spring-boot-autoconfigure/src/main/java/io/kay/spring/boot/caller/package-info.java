/** Makes a handler fail that reads the user, the locale or the request of its caller, which kay's threads lack. */
@Internal
@NullMarked
package io.kay.spring.boot.caller;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
