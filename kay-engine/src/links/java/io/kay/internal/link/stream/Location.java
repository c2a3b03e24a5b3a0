package io.kay.internal.link.stream;

/**
 * Where a domain runs.
 *
 * @param machine name of the machine, empty while no machine runs it
 * @param epoch raised with each change of the machine; only the machine of the newest epoch speaks for the domain
 * @param incarnation raised each time the domain resumes from an older state, as after a crash; its streams then begin
 *            anew
 */
public record Location(String machine, int epoch, int incarnation) {}
