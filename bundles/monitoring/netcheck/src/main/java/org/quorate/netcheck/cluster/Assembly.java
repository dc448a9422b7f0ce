package org.quorate.netcheck.cluster;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupException;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.netcheck.CheckException;
import org.quorate.support.group.GroupClient;
import org.quorate.support.group.Requests;

/** The members that know of checks, in a group. One round at a time: the first in the order of messages. */
final class Assembly extends GroupClient {
    static final String NAME = "quorate_netcheck";

    private static final Logger LOG = System.getLogger(Assembly.class.getName());
    private static final Duration TO_SAY = Duration.ofSeconds(10);
    private static final Duration TO_BEGIN = Duration.ofSeconds(20);

    private final Consumer<Round> participant;
    private final int self;

    /** Those of this node, until their begin has its place in the order. */
    private final Requests<Long, Round> asked = newRequests();

    /** Of the delivery thread. */
    private @Nullable Round current;

    /**
     * Joins.
     *
     * @param participant is told of each round on the delivery thread, and returns at once
     */
    Assembly(ProcessGroups groups, int self, Consumer<Round> participant) {
        super(groups, NAME);
        this.self = self;
        this.participant = participant;
        join();
    }

    /** Begins a round, and waits until the ring has delivered its first message. */
    Round ask(Message.Begin begin) throws CheckException, InterruptedException {
        try {
            var round = asked.call(self, begin.id(), TO_BEGIN, MessageCodec.encode(begin));
            if (round.begin().id() != begin.id()) {
                throw new CheckException("a check started by node " + Integer.toUnsignedString(round.initiator())
                        + " is in progress; wait for it to finish");
            }
            return round;
        } catch (IOException | TimeoutException _) {
            throw new CheckException("the ring is not delivering messages; see 'quorate ring status'");
        }
    }

    void say(Message message) throws CheckException, InterruptedException {
        try {
            group().send(TO_SAY, MessageCodec.encode(message));
        } catch (GroupException e) {
            throw new CheckException(
                    "the ring is not accepting messages (" + e.getMessage() + "); see 'quorate ring status'");
        }
    }

    // ---- on the delivery thread

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        try {
            accept(sender.nodeId(), MessageCodec.decode(message));
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "netcheck: a message from node " + Integer.toUnsignedString(sender.nodeId()) + " is ignored: "
                            + e.getMessage());
        }
    }

    private void accept(int node, Message message) {
        var round = current;
        if (message instanceof Message.Begin begin) {
            begin(node, begin, round);
        } else if (round != null && round.begin().id() == message.id()) {
            switch (message) {
                case Message.Ready ready -> round.ready(node, ready);
                case Message.Found found -> round.found(node, found);
                case Message.End _ when node == round.initiator() -> current = null;
                case Message.End _ -> {} // of somebody who has not asked
                case Message.Begin _ -> throw new AssertionError("handled above");
            }
        }
    }

    private void begin(int node, Message.Begin begin, @Nullable Round round) {
        if (round != null) {
            asked.replied(node, begin.id(), round);
            return;
        }
        var next = Round.of(begin, node);
        current = next;
        // A node can leave the group between its selection and this message.
        begin.nodes().stream().filter(id -> !members().contains(id)).forEach(next::gone);
        if (begin.nodes().contains(self)) {
            participant.accept(next);
        }
        asked.replied(node, begin.id(), next);
    }

    @Override
    protected void membersChanged(List<Integer> joined, List<Integer> left) {
        var round = current;
        if (round == null) {
            return;
        }
        left.forEach(round::gone);
        if (!members().contains(round.initiator())) {
            current = null;
        }
    }
}
