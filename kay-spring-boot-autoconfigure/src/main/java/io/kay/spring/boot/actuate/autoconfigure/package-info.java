/**
 * Deprecated names of auto-configurations, for class literals. The file {@code AutoConfiguration.replacements} maps
 * each to its successor. Spring does not apply it to imports, so each imports its successor, and is ordered after it
 * because the successor's conditions need the beans that precede it.
 */
@NullMarked
package io.kay.spring.boot.actuate.autoconfigure;

import org.jspecify.annotations.NullMarked;
