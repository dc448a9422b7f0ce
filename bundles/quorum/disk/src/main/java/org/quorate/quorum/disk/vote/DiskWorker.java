package org.quorate.quorum.disk.vote;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.group.ProcessGroups;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.lease.Decision;
import org.quorate.quorum.disk.lease.Fitness;
import org.quorate.quorum.disk.lease.LeaseProtocol;
import org.quorate.quorum.disk.lease.Ring;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes;
import org.quorate.spi.quorum.DeviceVotes.Opinion;
import org.quorate.spi.quorum.Heuristics;
import org.quorate.threads.Supervised;

/** Runs the rounds of the lease protocol on one thread, which may hang in I/O indefinitely. */
final class DiskWorker {
    private static final System.Logger LOG = System.getLogger(DiskWorker.class.getName());
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** A search by label reads every block device, so it is repeated only in one of so many rounds. */
    private static final int ROUNDS_PER_SEARCH = 5;

    private final DiskFinder finder;
    private final DeviceVotes votes;
    private final DiskState state;

    /** False while this machine may be a clone, which would overwrite the original's slot. */
    private final BooleanSupplier admitted;

    /** True while this node is quarantined by nodes that may need the vote. */
    private final BooleanSupplier barred;

    private final Announcements announcements;
    private final HeuristicsRunner heuristics;
    private final Semaphore wake = new Semaphore(0);
    private final Thread thread;
    private volatile DiskSettings wanted;
    private volatile boolean stopped;

    // Confined to the thread.
    private DiskSettings settings;
    private LeaseProtocol protocol;
    private @Nullable BlockDevice device;
    private @Nullable Path lastPath;
    private @Nullable UUID diskId;
    private Optional<String> problem = Optional.empty();
    private Optional<String> refusal = Optional.empty();
    private Optional<Instant> lastAccess = Optional.empty();
    private Optional<Heuristics.Result> fitness = Optional.empty();
    private long rounds;

    DiskWorker(
            DiskSettings settings,
            DiskFinder finder,
            DeviceVotes votes,
            ProcessGroups groups,
            Heuristics heuristics,
            DiskState state,
            BooleanSupplier admitted,
            BooleanSupplier barred) {
        this.admitted = admitted;
        this.barred = barred;
        this.wanted = settings;
        this.settings = settings;
        this.finder = finder;
        this.votes = votes;
        this.state = state;
        this.announcements = new Announcements(groups);
        this.heuristics = new HeuristicsRunner(heuristics, wake::release);
        this.protocol = newProtocol(settings);
        this.thread = Thread.ofPlatform().daemon().name("quorate-qdisk").unstarted(Supervised.restarting(this::run));
    }

    private static LeaseProtocol newProtocol(DiskSettings settings) {
        return new LeaseProtocol(settings.rules(), new SecureRandom().nextLong());
    }

    void start() {
        state.onNewRing(wake::release);
        thread.start();
    }

    void configure(DiskSettings next) {
        wanted = next;
        wake.release();
    }

    /** Withdraws the vote. A thread that hangs in I/O is abandoned, and exits when the call returns. */
    void stop() throws InterruptedException {
        synchronized (this) {
            stopped = true;
            votes.leave();
            state.clear();
        }
        wake.release();
        announcements.close();
        try {
            thread.join(STOP_TIMEOUT);
        } finally {
            heuristics.close();
        }
    }

    private void run() {
        try {
            publish();
            while (!stopped) {
                round();
                var _ = wake.tryAcquire(settings.rules().intervalMillis(), TimeUnit.MILLISECONDS);
                wake.drainPermits();
            }
            if (device != null && admitted.getAsBoolean() && isHeaderUnchanged(device)) {
                write(device, protocol.stopRecord());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "quorum disk: the other nodes must wait for the timeout: {0}", e.getMessage());
        } finally {
            closeDevice();
        }
    }

    private boolean isHeaderUnchanged(BlockDevice disk) throws IOException {
        return DiskHeader.read(disk)
                .filter(header -> header.id().equals(diskId))
                .isPresent();
    }

    private void round() throws InterruptedException {
        boolean maySearch = rounds++ % ROUNDS_PER_SEARCH == 0;
        followConfiguration(maySearch);
        try {
            if (device == null) {
                open(maySearch);
            }
            var disk = device;
            if (disk != null) {
                exchange(disk);
                lastPath = Path.of(disk.name());
                problem = Optional.empty();
                lastAccess = Optional.of(Instant.now());
            }
        } catch (IOException e) {
            protocol.failed();
            closeDevice();
            if (problem.isEmpty()) {
                rounds = 1; // the last path is tried before a search, which any other device can stall
            }
            problem = Optional.of(String.valueOf(e.getMessage()));
        }
        if (problem.isPresent()) {
            announcements.failed(problem.get());
        }
        publish();
    }

    private void open(boolean maySearch) throws IOException {
        if (maySearch || settings.options().device().isPresent()) {
            device = finder.open(settings);
        } else if (lastPath != null) {
            device = finder.reopen(lastPath, settings).orElse(null);
        }
    }

    /** Reads before it writes, so that it never writes to a device that has been put to another use. */
    private void exchange(BlockDevice disk) throws IOException {
        read(disk);
        if (stopped || !admitted.getAsBoolean()) {
            return;
        }
        for (var write : protocol.writes(System.nanoTime())) {
            write(disk, write);
        }
        announcements.written(protocol.written());
        read(disk);
    }

    private void read(BlockDevice disk) throws IOException {
        announcements.take().forEach(protocol::announced);
        long started = System.nanoTime();
        var area = disk.read(DiskHeader.SECTOR, 1 + LeaseProtocol.SECTORS);
        long finished = System.nanoTime();
        var id = settings.check(disk.name(), DiskHeader.decode(area)).id();
        if (diskId != null && !id.equals(diskId)) {
            protocol = newProtocol(settings);
            diskId = id;
            throw new IOException(disk.name() + " is not the previous quorum disk; the node verifies it again");
        }
        diskId = id;
        followRing();
        protocol.read(Arrays.copyOfRange(area, disk.sectorBytes(), area.length), disk.sectorBytes(), started, finished);
    }

    private static void write(BlockDevice disk, LeaseProtocol.Write write) throws IOException {
        disk.write(DiskHeader.FIRST_SLOT + (long) write.sector(), Arrays.copyOf(write.content(), disk.sectorBytes()));
    }

    /** Keeps a working disk until the newly configured one is usable. */
    private void followConfiguration(boolean maySearch) {
        var next = wanted;
        if (!next.selectsLike(settings) && device != null && next.options().votes()) {
            settings = settings.withRulesOf(next);
            protocol.configure(next.rules());
            if (!maySearch && refusal.isPresent()) {
                return;
            }
            try {
                finder.open(next).close();
            } catch (IOException e) {
                refusal = Optional.of(String.valueOf(e.getMessage()));
                return;
            }
        }
        if (!next.selectsLike(settings)) {
            closeDevice();
            lastPath = null;
            rounds = 0;
        }
        refusal = Optional.empty();
        settings = next;
        protocol.configure(next.rules());
    }

    private void followRing() {
        state.tally().filter(tally -> !tally.ring().equals(RingId.NONE)).ifPresent(tally -> {
            var ring = new Ring(tally.ring().representative(), tally.ring().sequence());
            protocol.membership(
                    ring,
                    tally.nodes().stream()
                            .collect(Collectors.toMap(QuorumStatus.Node::nodeId, QuorumStatus.Node::votes)),
                    System.nanoTime());
            protocol.barred(barred.getAsBoolean()); // after the tally was read, because the bar precedes the new ring
            fitness = stopped ? Optional.empty() : heuristics.poll(tally.ring());
            fitness.ifPresent(result -> protocol.heuristics(
                    ring, result.outcome() == Heuristics.Outcome.FAIL ? Fitness.FAIL : Fitness.PASS));
        });
    }

    private synchronized void publish() throws InterruptedException {
        if (stopped) {
            return;
        }
        long now = System.nanoTime();
        var decision = protocol.decision(now);
        if (settings.options().votes()) {
            vote(decision);
        } else {
            votes.leave();
        }
        state.publish(new DiskStatus(
                settings,
                device == null ? settings.diskName() : device.name(),
                decision,
                protocol.slots(),
                problem,
                refusal,
                announcements.problems(),
                fitness,
                lastAccess,
                now));
    }

    /** Ignores the result: a lease that the tally has not received does not count, and an earlier one expires. */
    private void vote(Decision decision) throws InterruptedException {
        var ring = new RingId(decision.ring().representative(), decision.ring().sequence());
        if (decision.leaseNanos().isPresent()) {
            votes.lease(ring, decision.leaseNanos().getAsLong());
            return;
        }
        votes.say(
                switch (decision.reason()) {
                    case NO_ACCESS, DIFFERENT_DISK -> Opinion.SILENT;
                    case COMPLETE, WON, UNSETTLED, LEASED -> Opinion.UNDECIDED;
                    default -> Opinion.AGAINST;
                },
                ring);
    }

    private void closeDevice() {
        if (device != null) {
            device.close();
            device = null;
        }
    }
}
