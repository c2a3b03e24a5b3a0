/** Carries messages between domains as numbered frames in streams. Their transport is in kay-cluster. */
@NullMarked
package io.kay.link;

import org.jspecify.annotations.NullMarked;
