/** Carries messages between domains as numbered frames in streams. Their transport is in kay-cluster. */
@Internal(except = {"DomainIdentity", "LinkView"})
@NullMarked
package io.kay.link;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
