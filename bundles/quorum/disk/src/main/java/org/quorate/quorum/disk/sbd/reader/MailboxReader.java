package org.quorate.quorum.disk.sbd.reader;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.config.FormerNames;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.ReaderRecord;
import org.quorate.quorum.disk.sbd.SbdDisk;
import org.quorate.quorum.disk.sbd.SbdMessage;
import org.quorate.quorum.disk.sbd.SbdSlot;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus.State;
import org.quorate.spi.watchdog.Watchdog;

/**
 * Obeys the messages in this node's mailbox. Not thread-safe, except for {@link #bridge}. Senders rely on three rules:
 *
 * <ul>
 *   <li>The slot says that the reader is armed only while the watchdog runs, or after the machine has stopped.
 *   <li>The watchdog is started or fed at most once for each read of the mailbox, and only if that shows no new poison
 *       pill. This also holds for a watchdog that an earlier process left running.
 *   <li>The only exception is the outage that the slot announces, and only while the node has a majority ({@link Feeder}).
 * </ul>
 */
public final class MailboxReader {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final int MIN_WATCHDOG_SECONDS = 3;

    /** The machine on which the reader runs. */
    public interface Host {
        /** Returns the watchdog without starting it. */
        Watchdog watchdog() throws IOException;

        /** Stops the machine at once, as a poison pill orders. If this fails or returns, the watchdog resets it. */
        void obey(SbdMessage pill) throws IOException;

        /** Returns whether a ring with more than half of the votes confirms this node as a member during the call. May block. */
        boolean hasMajority();

        /** Returns the names that the nodes had before they were renamed. */
        default FormerNames formerNames() {
            return FormerNames.NONE;
        }

        /** Returns monotonic time. */
        default long nanos() {
            return System.nanoTime();
        }

        /** Receives the status after each step. */
        void report(ReaderStatus status);
    }

    /** A running watchdog, and the record that announces it. */
    private record Guard(SbdDisk disk, SbdSlot slot, ReaderRecord record, Watchdog watchdog) {}

    private final BlockDevice.Opener opener;
    private final Path path;
    private final Identity self;
    private final Duration outage;
    private final Host host;
    private final Feeder feeder;

    private @Nullable Guard guard;

    /** Whether the storage has acknowledged the record of {@link #guard}. */
    private boolean announced;

    private boolean ended;

    /**
     * Creates a reader that does nothing before the first {@link #step}.
     *
     * @param outage for how long {@link #bridge} replaces the disk
     */
    public MailboxReader(BlockDevice.Opener opener, Path path, Identity self, Duration outage, Host host) {
        this.opener = opener;
        this.path = path;
        this.self = self;
        this.outage = outage;
        this.host = host;
        this.feeder = new Feeder(host::nanos);
    }

    /** Reads the mailbox once and acts on it. Returns the time until the next call. */
    public Duration step() {
        if (ended) return INTERVAL;
        try {
            if (guard == null) return attach();
            poll(guard);
        } catch (IOException e) {
            report(guard == null ? State.UNARMED : State.FAILING, String.valueOf(e.getMessage()));
        }
        return INTERVAL;
    }

    /** Feeds the watchdog during an outage of the disk. Called on a second thread, because {@link #step} may hang in a read. */
    public void bridge() throws IOException {
        feeder.bridge(host::hasMajority);
    }

    /** Ends the reader. If the disk cannot be told so, the watchdog keeps running and resets the machine. */
    public void stop() {
        if (ended || guard == null) return;
        try {
            if (disarm(guard)) report(State.UNARMED, "the reader was stopped");
        } catch (IOException e) {
            report(State.FAILING, "the reader was stopped, but " + e.getMessage());
        }
        ended = true;
    }

    private Duration attach() throws IOException {
        var disk = SbdDisk.open(opener, path, host::formerNames);
        try {
            var slot = disk.find(self.node());
            if (slot.isEmpty()) {
                disk.claim(self.node());
                return INTERVAL.multipliedBy(Math.max(1, disk.header().allocateSeconds()));
            }
            // After a rename, the next record also replaces the name. Both are in one sector, and the mailbox stays.
            resume(disk, slot.get().withNode(self.node()));
            return Duration.ZERO;
        } finally {
            if (guard == null) disk.close();
        }
    }

    private void resume(SbdDisk disk, SbdSlot slot) throws IOException {
        if (slot.armed()
                .filter(other -> !other.cluster().equals(self.cluster()))
                .isPresent()) {
            throw new IOException(("slot %d of %s belongs to a node %s of another cluster; use one disk for each"
                            + " cluster, or run 'quorate sbd release --force %1$d' if that node is gone")
                    .formatted(slot.index(), path, slot.node()));
        }
        var thisBoot = slot.reader().filter(last -> last.boot().equals(self.boot()));
        boolean inherited = thisBoot.filter(ReaderRecord::armed).isPresent();
        var record = new ReaderRecord(
                self.cluster(),
                self.boot(),
                0,
                thisBoot.map(ReaderRecord::executed).orElse(0L));
        var message = slot.message();
        if (record.mustObey(message)) {
            if (inherited) {
                obey(message);
                return;
            } else if (message.id() == 0) {
                disk.withdraw(slot, message); // the program sbd leaves that to the reader
            } else if (slot.reader().isPresent() && thisBoot.isEmpty()) {
                record = new ReaderRecord(self.cluster(), self.boot(), 0, message.id());
            } else {
                throw new IOException(
                        "the mailbox holds %s, which arrived while the reader was not armed; run 'quorate sbd clear %s'"
                                .formatted(message.describe(), self.node()));
            }
        }
        arm(disk, slot, record, inherited);
    }

    private void arm(SbdDisk disk, SbdSlot slot, ReaderRecord unarmed, boolean inherited) throws IOException {
        Watchdog started = null;
        boolean retracted = slot.reader().equals(Optional.of(unarmed));
        try {
            var watchdog = host.watchdog();
            timeoutSeconds(watchdog);
            // A disk that cannot be written must not arm the watchdog, because the reader could not disarm it.
            if (!inherited) {
                disk.publish(slot, unarmed);
                retracted = true;
            }
            started = watchdog;
            watchdog.start();
            // A driver reports its real timeout only while the device runs.
            guard = new Guard(disk, slot, unarmed.withWatchdog(timeoutSeconds(watchdog), outage), watchdog);
        } catch (IOException failure) {
            if (!retracted) disk.publish(slot, unarmed);
            if (started != null) stopQuietly(started, failure);
            throw failure;
        }
        announced = false;
        announce(guard);
    }

    private void announce(Guard running) throws IOException {
        running.disk().publish(running.slot(), running.record());
        announced = true;
    }

    private static int timeoutSeconds(Watchdog watchdog) throws IOException {
        long seconds = Math.ceilDiv(watchdog.timeout().toMillis(), 1000);
        if (seconds < MIN_WATCHDOG_SECONDS || seconds > ReaderRecord.MAX_WATCHDOG_SECONDS) {
            throw new IOException("the watchdog's timeout is %d s; set %d to %d s in its driver"
                    .formatted(seconds, MIN_WATCHDOG_SECONDS, ReaderRecord.MAX_WATCHDOG_SECONDS));
        }
        return (int) seconds;
    }

    private void poll(Guard running) throws IOException {
        var ticket = feeder.ticket();
        var slot = read(running);
        var message = slot.message();
        boolean owned = running.disk().belongsTo(slot, self.node());
        if (owned && running.record().mustObey(message)) {
            obey(message);
        } else if (!owned || (announced && !slot.reader().equals(Optional.of(running.record())))) {
            release(running); // no sender relies on a record that is gone
            throw new IOException("slot %d of %s was overwritten; check that no other machine uses the name %s"
                    .formatted(slot.index(), path, self.node()));
        } else if (feed(running, ticket)) {
            if (!announced) {
                announce(running);
            } else {
                feeder.allowOutage(running.watchdog(), ticket, running.record().outage());
                answer(running, message);
            }
        }
    }

    private SbdSlot read(Guard running) throws IOException {
        try {
            return running.disk().slot(running.slot().index());
        } catch (IOException failure) {
            reopen(running);
            throw failure;
        }
    }

    /** A disk can return as a new device under the same path. It is accepted only with this reader's record. */
    private void reopen(Guard running) throws IOException {
        var disk = SbdDisk.open(opener, path, host::formerNames);
        var unused = disk;
        try {
            var slot = disk.slot(running.slot().index());
            if (disk.belongsTo(slot, self.node()) && slot.reader().equals(Optional.of(running.record()))) {
                guard = new Guard(disk, slot, running.record(), running.watchdog());
                unused = running.disk();
            }
        } finally {
            unused.close();
        }
    }

    private boolean feed(Guard running, Feeder.Ticket ticket) throws IOException {
        try {
            feeder.feed(running.watchdog(), ticket);
            return true;
        } catch (IOException failure) {
            if (disarm(running)) throw failure;
            return false;
        }
    }

    private void answer(Guard running, SbdMessage message) throws IOException {
        if (message.command() == SbdMessage.Command.EXIT) {
            if (disarm(running)) {
                ended = true;
                report(State.UNARMED, "the reader received " + message.describe() + "; restart the node's process");
            }
            return;
        }
        if (message.command() == SbdMessage.Command.TEST) running.disk().withdraw(running.slot(), message);
        if (message.isPill()) {
            report(
                    State.FENCED,
                    "this machine has restarted after %s, and starts no HA service; run 'quorate fence on %s' on another node"
                            .formatted(message.describe(), self.node()));
        } else {
            report(
                    State.ARMED,
                    "slot %d of %s, watchdog timeout %d s"
                            .formatted(
                                    running.slot().index(),
                                    path,
                                    running.record().watchdogSeconds()));
        }
    }

    /** Retracts the record and then stops the watchdog. Returns false if a poison pill has arrived first. */
    private boolean disarm(Guard running) throws IOException {
        feeder.forbidOutage();
        var disk = running.disk();
        if (disk.belongsTo(disk.slot(running.slot().index()), self.node())) {
            announced = false;
            disk.publish(running.slot(), running.record().withWatchdog(0, Duration.ZERO));
            var message = disk.slot(running.slot().index()).message();
            if (running.record().mustObey(message)) {
                obey(message);
                return false;
            }
            if (message.command() == SbdMessage.Command.EXIT) disk.withdraw(running.slot(), message);
        }
        release(running);
        return true;
    }

    private void release(Guard running) throws IOException {
        feeder.forbidOutage();
        running.watchdog().stop();
        running.disk().close();
        guard = null;
    }

    private static void stopQuietly(Watchdog watchdog, IOException cause) {
        try {
            watchdog.stop();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private void obey(SbdMessage pill) {
        feeder.forbidOutage();
        ended = true;
        report(State.RESETTING, "received " + pill.describe());
        try {
            host.obey(pill);
        } catch (IOException e) {
            report(State.RESETTING, "received " + pill.describe() + "; waiting for the watchdog: " + e.getMessage());
        }
    }

    private void report(State state, String detail) {
        host.report(new ReaderStatus(state, detail, guard == null ? "" : risk(guard)));
    }

    private String risk(Guard running) {
        long needed = running.record().resetTime().toSeconds();
        int msgwait = running.disk().header().msgwaitSeconds();
        return needed <= msgwait
                ? ""
                : "the watchdog may take %d s to reset this machine, but msgwait of %s is %d s"
                        .formatted(needed, path, msgwait);
    }
}
