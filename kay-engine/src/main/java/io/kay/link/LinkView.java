package io.kay.link;

/**
 * The state of the link to another machine.
 *
 * @param machine name of the other machine
 * @param connected whether frames can pass now
 * @param framesSent number of frames sent, heartbeats and confirmations included
 * @param bytesSent number of bytes sent, before encryption
 * @param framesReceived like the frames sent
 * @param bytesReceived like the bytes sent
 * @param unconfirmedBytes bytes of messages that the other machine has not confirmed
 * @param roundTripNanos the last measured time to the other machine and back; 0 before the first
 * @param reconnects how often a connection was replaced
 * @param resentFrames frames that were sent more than once, by the domains that run here now
 * @param missingMessages messages that were lost before they arrived in a domain that runs here, as after a crash.
 *     After a restore from commits, it does not count what an older backup lacks
 * @param problem why it is not connected; empty while it is
 */
public record LinkView(String machine, boolean connected, long framesSent, long bytesSent, long framesReceived,
        long bytesReceived, long unconfirmedBytes, long roundTripNanos, long reconnects, long resentFrames,
        long missingMessages, String problem) {}
