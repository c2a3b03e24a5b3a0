/**
 * What drives a run, in one process or on several machines.
 *
 * <p>Each process has an {@code OpenRun} with a thread. The {@code Roster} names the machine whose thread is the
 * {@code Driver}; the others follow it. A single process is a roster of one machine.
 *
 * <p>The driver works in <em>attempts</em>. An {@code Attempt} has a random number, which the {@code Member} in each process
 * keeps in memory, together with the roster and its own domains. Before the driver records or saves anything, all members
 * confirm that none of these has changed. So a machine that was lost, restarted or added, and a domain that has moved, end
 * the attempt. The next one removes all instances, and goes on from the last checkpoint.
 *
 * <p>A member joins no attempt while its own process drives. So a former driver has ended its work before the next begins.
 */
@NullMarked
package io.kay.internal.runs;

import org.jspecify.annotations.NullMarked;
