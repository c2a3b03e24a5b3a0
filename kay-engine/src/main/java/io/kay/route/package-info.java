/**
 * Where messages go: the registry of actor types, the mailboxes of their partitions, the open blocks of a producer, and
 * what becomes of a message that has no recipient. Nothing here handles a message.
 */
@Internal(except = {"ContextPropagator", "DuplicateNameException", "GuestType"})
@NullMarked
package io.kay.route;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
