/**
 * What has been read of actor types and messages, and the layout of their rows. Code is written from these records.
 */
@NullMarked
package io.kay.internal.processor.model;

import org.jspecify.annotations.NullMarked;
