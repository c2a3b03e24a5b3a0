/** Lets pages of browsers join the actor system: Spring MVC or WebFlux carries the frames of {@code kay-gateway}. */
@NullMarked
package io.kay.spring.boot.browser;

import org.jspecify.annotations.NullMarked;
