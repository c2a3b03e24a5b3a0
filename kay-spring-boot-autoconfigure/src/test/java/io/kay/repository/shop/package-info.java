/** An application with repositories of kay and of Spring Data JDBC. */
@NullMarked
package io.kay.repository.shop;

import org.jspecify.annotations.NullMarked;
