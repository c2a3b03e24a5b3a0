/**
 * The threads that the domains of a pod share.
 *
 * <p>With threads of their own, the domains would spend most of their time waking each other. So a worker borrows a
 * thread for slices of about 100 microseconds. A further thread is woken only if tasks pile up for 200 microseconds, or
 * if a task is taken whose last run was long. No more threads are awake than there are cores, not counting those that
 * wait for the database or have run one task for a millisecond.
 *
 * <p>Stack traces, {@code System.exit} and the interrupt of a stop concern the thread that a worker has at that moment.
 * A system without a cluster, and a machine without fixed domains, keep a thread for each worker.
 */
@Internal
@NullMarked
package io.kay.pool;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
