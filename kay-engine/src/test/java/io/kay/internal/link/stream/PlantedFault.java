package io.kay.internal.link.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.kay.Id;
import io.kay.internal.link.Channel;
import io.kay.internal.link.stream.Frame.Confirm;
import io.kay.internal.link.stream.Frame.OfStream;
import io.kay.internal.link.stream.Frame.Open;
import io.kay.internal.message.Envelope;

/**
 * A mistake that the code between two domains could make. Each is planted alone, to see whether the checks of the random
 * runs find it. Most of them happen to one event in three.
 */
public enum PlantedFault {

    A_FRAME_IS_DELIVERED_TWICE {
        @Override
        void deliver(Delivery frame) {
            frame.deliver();
            frame.deliver();
        }
    },
    A_FRAME_IS_LOST {
        @Override
        void deliver(Delivery frame) {
            // nothing
        }
    },
    TWO_FRAMES_ARE_SWAPPED {
        @Override
        void deliver(Delivery frame) {
            frame.network().holdBack(frame);
        }
    },
    THE_LAST_MESSAGE_OF_A_FRAME_IS_LOST {
        @Override
        void deliver(Delivery frame) {
            List<Integer> offsets = frame.offsets();
            frame.with(offsets.subList(0, offsets.size() - 1)).deliver();
        }
    },
    THE_FIRST_MESSAGE_OF_A_FRAME_IS_REPEATED {
        @Override
        void deliver(Delivery frame) {
            List<Integer> offsets = new ArrayList<>(frame.offsets());
            offsets.add(offsets.getFirst());
            frame.with(offsets).deliver();
        }
    },
    MESSAGES_OF_A_FRAME_ARE_REVERSED {
        @Override
        void deliver(Delivery frame) {
            frame.with(frame.offsets().reversed()).deliver();
        }
    },
    ESSENTIAL_MESSAGES_ARE_HELD_BACK {
        @Override
        boolean leaves(Channel channel) {
            return channel == Channel.USER;
        }
    },
    A_BROADCAST_IS_FORWARDED {
        @Override
        void deliver(Delivery frame) {
            frame.deliver();
            frame.only(offset -> isEverywhere(frame, offset)).to(frame.third()).from(frame.to()).deliver();
        }
    },
    A_BROADCAST_COMES_BACK {
        @Override
        void deliver(Delivery frame) {
            frame.deliver();
            frame.only(offset -> isEverywhere(frame, offset)).to(frame.from()).from(frame.to()).deliver();
        }
    },
    A_BROADCAST_LEAVES_OUT_A_DOMAIN {
        @Override
        void deliver(Delivery frame) {
            frame.only(offset -> !isEverywhere(frame, offset)).deliver();
        }
    },
    A_BROADCAST_OVERTAKES {
        @Override
        void deliver(Delivery frame) {
            frame.only(offset -> isEverywhere(frame, offset)).deliver();
            frame.only(offset -> !isEverywhere(frame, offset)).deliver();
        }
    },
    AN_ANSWER_REACHES_THE_WRONG_ASKER {
        @Override
        void deliver(Delivery frame) {
            for (int offset : frame.offsets()) {
                if (frame.kind(offset) == Envelope.ANSWER) {
                    frame.recipient(offset, frame.recipient(offset) - 1);
                }
            }
            frame.deliver();
        }
    },
    AN_ANSWER_IS_LOST {
        @Override
        void deliver(Delivery frame) {
            frame.only(offset -> frame.kind(offset) != Envelope.ANSWER).deliver();
        }
    },
    A_COLLECTED_ANSWER_COUNTS_TWICE {
        @Override
        void deliver(Delivery frame) {
            frame.only(frame::isCollected).deliver();
            frame.deliver();
        }
    },
    A_COLLECTED_ANSWER_IS_LEFT_OUT {
        @Override
        void deliver(Delivery frame) {
            frame.only(offset -> !frame.isCollected(offset)).deliver();
        }
    },
    A_FOREIGN_ID_IS_TAKEN_FOR_ONES_OWN {
        @Override
        void deliver(Delivery frame) {
            for (int offset : frame.offsets()) {
                long to = frame.recipient(offset);
                if (frame.kind(offset) == Envelope.MESSAGE && Id.domain(to) == frame.to()) {
                    frame.recipient(offset, Id.bits(frame.from(), Id.type(to), Id.slot(to), Id.version(to)));
                }
            }
            frame.only(offset -> isToOne(frame, offset, frame.from())).to(frame.from()).from(frame.to()).deliver();
            frame.only(offset -> !isToOne(frame, offset, frame.from())).deliver();
        }
    },
    A_FRAME_REACHES_THE_WRONG_DOMAIN {
        @Override
        void deliver(Delivery frame) {
            frame.to(frame.third()).deliver();
        }
    },
    A_FRAME_IS_TAKEN_FOR_ONE_OF_ANOTHER_SENDER {
        @Override
        void deliver(Delivery frame) {
            frame.from(frame.third()).deliver();
        }
    },
    A_MESSAGE_REACHES_THE_NEIGHBOUR {
        @Override
        void deliver(Delivery frame) {
            for (int offset : frame.offsets()) {
                if (isToOne(frame, offset, frame.to())) {
                    long to = frame.recipient(offset);
                    frame.recipient(offset, Id.bits(frame.to(), Id.type(to), Id.slot(to) + 1, Id.version(to)));
                }
            }
            frame.deliver();
        }
    },
    A_LIVING_RECIPIENT_IS_TAKEN_FOR_DEAD {
        @Override
        void deliver(Delivery frame) {
            for (int offset : frame.offsets()) {
                if (isToOne(frame, offset, frame.to())) {
                    long to = frame.recipient(offset);
                    frame.recipient(offset, Id.bits(frame.to(), Id.type(to), Id.slot(to), Id.version(to) + 1));
                }
            }
            frame.deliver();
        }
    },
    CONFIRMATIONS_ARE_LOST {
        @Override
        void carry(OfStream frame, Consumer<OfStream> arrival) {
            if (!(frame instanceof Confirm)) {
                arrival.accept(frame);
            }
        }
    },
    MORE_IS_CONFIRMED_THAN_WAS_RECEIVED {
        @Override
        void carry(OfStream frame, Consumer<OfStream> arrival) {
            arrival.accept(frame instanceof Confirm of
                    ? new Confirm(of.stream(), of.opening(), of.run(), of.received() + 100, of.allowed())
                    : frame);
        }
    },
    A_STREAM_GOES_ON_TOO_FAR_AFTER_A_BREAK {
        @Override
        void carry(OfStream frame, Consumer<OfStream> arrival) {
            arrival.accept(frame instanceof Open of && of.number() > 0
                    ? new Open(of.stream(), of.opening(), of.sourceEpoch(), of.targetEpoch(), of.run(),
                            of.number() + 1)
                    : frame);
        }
    },
    A_FRAME_IS_LOST_ON_THE_WAY {
        @Override
        void carry(OfStream frame, Consumer<OfStream> arrival) {
            // nothing
        }
    },
    THE_WINDOW_NEVER_OPENS_AGAIN {
        @Override
        boolean hasRoom() {
            return false;
        }
    },
    NOBODY_IS_TOLD_THAT_A_BLOCK_WAITS {
        @Override
        boolean tells() {
            return false;
        }
    };

    private static boolean isEverywhere(Delivery frame, int offset) {
        return frame.kind(offset) == Envelope.MESSAGE && Id.domain(frame.recipient(offset)) == Id.EVERYWHERE;
    }

    private static boolean isToOne(Delivery frame, int offset, int domain) {
        long to = frame.recipient(offset);
        return frame.kind(offset) == Envelope.MESSAGE && Id.domain(to) == domain && Id.slot(to) != Id.ALL_SLOTS;
    }

    /** A frame is to be delivered. */
    void deliver(Delivery frame) {
        frame.deliver();
    }

    /** A frame is on its way between two machines. */
    void carry(OfStream frame, Consumer<OfStream> arrival) {
        arrival.accept(frame);
    }

    /** Whether blocks of a channel leave a domain. */
    boolean leaves(Channel channel) {
        return true;
    }

    /** Whether a domain that has room says so. */
    boolean hasRoom() {
        return true;
    }

    /** Whether a domain tells its links that a block waits. */
    boolean tells() {
        return true;
    }
}
