package io.kay.internal.extension;

import io.kay.Id;
import io.kay.World;

/**
 * The instance whose handler publishes an event. Valid only during that call.
 *
 * @param world what is sent through it leaves exactly if the call succeeds
 * @param type the actor class
 * @param identity the hash of the instance's key, or without a key the bits of its id. So it also stays the same if an
 *     instance dies and another one gets its key
 */
public record Publisher(World world, Class<?> type, Id<?> id, long identity, Throttle throttle) {}
