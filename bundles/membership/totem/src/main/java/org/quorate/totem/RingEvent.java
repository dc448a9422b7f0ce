package org.quorate.totem;

import org.quorate.totem.frame.Frame;

/** Everything that can happen to a ring. */
public sealed interface RingEvent {
    /**
     * The links are there, for the first time.
     *
     * @param storedSequence what {@link RingEffect.Persist} stored last, 0 if nothing
     */
    record Started(long storedSequence) implements RingEvent {}

    /** A frame of another node, or one that this node sent to itself. */
    record FrameReceived(Frame frame) implements RingEvent {}

    /**
     * The network says that nobody is there at a node. Anybody can make it say that: a ring that lives shows it by its token, and
     * one that does not is given up sooner.
     */
    record Refused(int node) implements RingEvent {}

    /** An armed timer's time has come. */
    record TimerExpired(RingTimer timer) implements RingEvent {}

    /**
     * A message to be ordered. While services synchronise it waits.
     *
     * @param message not empty
     */
    record Submitted(byte[] message, Sequel sequel) implements RingEvent {}

    /** A message of the synchronisation itself; it is dropped if the ring breaks before it is sent. */
    record SubmittedToSynchronise(byte[] message) implements RingEvent {}

    /** The services have synchronised after the last regular configuration: ordinary messages flow again. */
    record Synchronised() implements RingEvent {}

    /** So many of the messages submitted last are each waited for until all members have them: the token is to go round. */
    record Awaited(int messages) implements RingEvent {}

    /** Somebody here waits until all members have the packets up to this number, which may be known already. */
    record AwaitedUpTo(int seq) implements RingEvent {}

    /** The services want the ring to be formed anew with whoever is there. */
    record Reform() implements RingEvent {}

    /** Other times and counts hold from now on; the node and the room in its packets stay. */
    record Reconfigured(RingSettings settings) implements RingEvent {}

    /** The node is going: it says goodbye and takes no further part. */
    record Stopping() implements RingEvent {}
}
