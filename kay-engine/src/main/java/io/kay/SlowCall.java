package io.kay;

import java.time.Duration;

/**
 * A call of a handler, or of a callback after a turn, that has run for too long.
 *
 * <p>A call that exceeds {@code kay.slow-handler} logs a warning with its stack, and another each time its running time
 * has doubled. It also appears as the detail {@code slow} of the health, and a meter counts it. A separate thread looks
 * for such calls, so handlers do not become slower.
 *
 * @param type name of the actor type whose turn it is
 * @param partition number of the partition within the type
 * @param worker name of the thread
 * @param place its current code location, such as {@code Car.enter at Car.java:35}
 * @param running how long it has run
 */
public record SlowCall(String type, int partition, String worker, String place, Duration running) {}
