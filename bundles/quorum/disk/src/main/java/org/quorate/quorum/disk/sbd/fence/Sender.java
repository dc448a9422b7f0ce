package org.quorate.quorum.disk.sbd.fence;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.config.FormerNames;
import org.quorate.quorum.disk.sbd.ReaderRecord;
import org.quorate.quorum.disk.sbd.SbdDisk;
import org.quorate.quorum.disk.sbd.SbdMessage;
import org.quorate.quorum.disk.sbd.SbdMessage.Command;
import org.quorate.quorum.disk.sbd.SbdSlot;
import org.quorate.quorum.disk.sbd.reader.Identity;
import org.quorate.quorum.disk.sbd.reader.Peers.Peer;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus.State;

/** Sends messages to the mailboxes of one device, and establishes their effect. */
public final class Sender {
    /** Allows for the reset itself, and for clocks that run at different rates. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    private static final Duration STEP = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration READER_START = Duration.ofSeconds(10);

    /** The view of the sending node. */
    public interface Host {
        /** Returns how this node appears on a device. */
        Identity identity() throws IOException;

        /** Returns what this node knows about another one. */
        Peer peer(String node) throws IOException;

        /** Returns the sequence number of this node's ring, if that ring works and leaves the other node no majority. May block. */
        OptionalLong ringExcluding(String node);

        /** Returns the status of this node's reader; empty if it has none. */
        Optional<ReaderStatus> reader();

        /** Returns the names that the nodes had before they were renamed. */
        default FormerNames formerNames() {
            return FormerNames.NONE;
        }

        /** Waits for at least the given time. */
        default void sleep(Duration time) throws InterruptedException {
            Thread.sleep(time);
        }
    }

    private final SbdDisk disk;
    private final Host host;

    /** Creates a sender, which does not close the device. */
    public Sender(SbdDisk disk, Host host) {
        this.disk = disk;
        this.host = host;
    }

    /** Returns false if the node's mailbox holds a poison pill. Fails if a poison pill would not stop the node. */
    boolean isOn(String node) throws IOException {
        var slot = disk.require(node);
        reliableReader(slot);
        return !slot.message().isPill();
    }

    /** Returns the maximum time for which {@link #fence} waits. */
    Duration waitTime(String node) throws IOException {
        return waitTime(armedReader(disk.require(node)));
    }

    private Duration waitTime(ReaderRecord reader) {
        return atLeastMsgwait(reader.resetTime().plus(reader.outage()).plus(MARGIN));
    }

    private Duration atLeastMsgwait(Duration time) {
        return Collections.max(List.of(Duration.ofSeconds(disk.header().msgwaitSeconds()), time));
    }

    /**
     * Waits until the machine must have stopped, and returns the time. The node's tolerance for an outage of the disk is not awaited if it
     * had no majority for its reset time, or has rebooted.
     */
    private Duration awaitReset(String node, ReaderRecord reader) throws IOException, InterruptedException {
        var reset = reader.resetTime().plus(MARGIN);
        var waited = Duration.ZERO;
        var excluded = Duration.ZERO;
        var ring = host.ringExcluding(node);
        while (waited.compareTo(waitTime(reader)) < 0) {
            host.sleep(STEP);
            waited = waited.plus(STEP);
            var current = host.ringExcluding(node);
            excluded = current.isPresent() && current.equals(ring) ? excluded.plus(STEP) : Duration.ZERO;
            ring = current;
            if (waited.compareTo(atLeastMsgwait(reset)) >= 0
                    && (excluded.compareTo(reset) >= 0
                            || !armedReader(disk.require(node)).boot().equals(reader.boot()))) {
                break;
            }
        }
        return waited;
    }

    /** Sends a poison pill, and returns once the machine must have stopped. The pill stays in the mailbox. */
    void fence(String node, Command command, Duration timeout) throws IOException, InterruptedException {
        var self = host.identity().node();
        var slot = disk.require(node);
        if (disk.belongsTo(slot, self))
            throw new IOException("a node cannot fence itself; correct the parameter 'plug'");
        var own = disk.find(self).map(SbdSlot::message).orElse(SbdMessage.NONE);
        if (own.isPill()) {
            throw new IOException("this node has itself been sent %s; if it is healthy, run 'quorate sbd clear %s'"
                    .formatted(own.describe(), self));
        }
        var wait = waitTime(reliableReader(slot));
        if (wait.compareTo(timeout) >= 0) {
            throw new IOException(
                    "SBD needs %d s, but the action has %d s; shorten msgwait, the watchdog's timeout or outage.seconds"
                            .formatted(wait.toSeconds(), timeout.toSeconds()));
        }
        var pill = new SbdMessage(command, self, new SecureRandom().nextLong() | 1);
        disk.send(slot, pill);
        try {
            // Only a record that is read after the write counts: the reader may have stopped before it.
            var reader = armedReader(holding(node, pill));
            var waited = awaitReset(node, reader);
            var after = armedReader(holding(node, pill));
            if (after.boot().equals(reader.boot()) && host.peer(node).member()) {
                throw new IOException(node + " is still a cluster member " + waited.toSeconds()
                        + " s after the message; check that its watchdog works");
            }
        } catch (IOException failure) {
            try {
                disk.withdraw(slot, pill);
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    /** Ids are not reused, so a pill that is in the mailbox has been there since it was written. */
    private SbdSlot holding(String node, SbdMessage pill) throws IOException {
        var slot = disk.require(node);
        if (slot.message().id() != pill.id() || slot.message().command() != pill.command()) {
            throw new IOException("the message to " + node + " was cleared or overwritten; fence the node again");
        }
        return slot;
    }

    private ReaderRecord armedReader(SbdSlot slot) throws IOException {
        var reader = slot.armed()
                .orElseThrow(() -> new IOException(
                        "%s is not armed on %s: it was stopped, has no watchdog or uses the program sbd; run 'quorate sbd status' on it"
                                .formatted(slot.node(), disk.name())));
        if (!reader.cluster().equals(host.identity().cluster())) {
            throw new IOException("the slot of %s on %s belongs to another cluster; use one disk for each cluster"
                    .formatted(slot.node(), disk.name()));
        }
        return reader;
    }

    private ReaderRecord reliableReader(SbdSlot slot) throws IOException {
        var reader = armedReader(slot);
        if (host.peer(slot.node()).contradicts(reader.boot())) {
            throw new IOException("%s has not read %s since it booted; run 'quorate sbd status' on it"
                    .formatted(slot.node(), disk.name()));
        }
        return reader;
    }

    /**
     * Clears another node's poison pill. For this node, waits until its reader is armed instead. HA requires that once
     * for each boot, so a machine that runs services never has the record of an earlier boot on the disk.
     */
    void unfence(String node) throws IOException, InterruptedException {
        var self = host.identity();
        if (!disk.isSameNode(node, self.node())) {
            var slot = disk.require(node);
            if (slot.message().isPill()) disk.send(slot, SbdMessage.NONE);
            return;
        }
        // The caller holds the lock that 'fence:on' needs, so only a reader that is starting is awaited.
        for (long left = READER_START.dividedBy(POLL); left > 0 && ownReader().state() == State.STARTING; left--) {
            host.sleep(POLL);
        }
        var status = ownReader();
        if (status.state() != State.ARMED) throw new IOException(status.detail());
        if (!armedReader(disk.require(node)).boot().equals(self.boot())) {
            throw new IOException("this node does not read " + disk.name()
                    + "; name the same disk in ha/fence.cfg and in the setting 'device' of org.quorate.sbd");
        }
    }

    private ReaderStatus ownReader() throws IOException {
        return host.reader()
                .orElseThrow(() -> new IOException(
                        "this node reads no SBD device; set 'watchdog' and 'device' of org.quorate.sbd"));
    }

    /** Sends a test message, and returns once the node's reader has cleared it. */
    public void test(String node) throws IOException, InterruptedException {
        var slot = disk.require(node);
        if (slot.message().isPill()) {
            throw new IOException("the mailbox of %s holds %s; run 'quorate fence on %1$s' first"
                    .formatted(node, slot.message().describe()));
        }
        disk.send(slot, new SbdMessage(Command.TEST, host.identity().node(), 0));
        int seconds = Math.clamp(disk.header().msgwaitSeconds(), 3, 30);
        var message = disk.slot(slot.index()).message();
        for (long left = Duration.ofSeconds(seconds).dividedBy(POLL);
                left > 0 && message.command() == Command.TEST;
                left--) {
            host.sleep(POLL);
            message = disk.slot(slot.index()).message();
        }
        if (message.command() == Command.TEST) {
            disk.withdraw(slot, message);
            throw new IOException(
                    "%s did not answer within %d s; run 'quorate sbd status' on it".formatted(node, seconds));
        } else if (message.command() != Command.CLEAR) {
            throw new IOException("the test was replaced by " + message.describe() + "; see 'quorate sbd list'");
        }
    }
}
