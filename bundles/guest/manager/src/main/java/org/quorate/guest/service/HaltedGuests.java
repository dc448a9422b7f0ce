package org.quorate.guest.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.events.Occurrence;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.guest.BlockedDisk;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.support.SpaceReserve;

/**
 * Reports the guests that their runtime has halted, and resumes those that only lacked space. Whether a guest is resumed depends only on
 * its process, so a restart of the node changes nothing. Not thread safe.
 */
final class HaltedGuests {
    private static final String IO_ERROR = "io-error";

    /** The states in which a guest does not execute although no operator has asked for that. */
    static final Set<String> STATES = Set.of(IO_ERROR, "internal-error", "guest-panicked", "watchdog");

    private static final Logger LOG = System.getLogger(HaltedGuests.class.getName());

    /** A guest that halts again for the same reason within this time causes no new events. */
    private static final Duration QUIET = Duration.ofMinutes(15);

    /** These operations can hold a guest for hours, and do not depend on whether it executes. */
    private static final Set<String> BYSTANDERS = Set.of("vzdump", "replication");

    /** Measures a storage; empty if it is not active. */
    @FunctionalInterface
    interface Space {
        Optional<StorageUsage> of(String storage) throws StorageException, InterruptedException;
    }

    private record Episode(long pid, String message, Instant lastHalted, boolean resumed) {}

    private final GuestHost host;
    private final Space space;
    private final InstantSource clock;
    private final Map<GuestId, Episode> episodes = new HashMap<>();

    HaltedGuests(GuestHost host, Space space, InstantSource clock) {
        this.host = host;
        this.space = space;
        this.clock = clock;
    }

    /** Handles one poll of a guest of this node, and returns a finding if the guest has halted. */
    Optional<Finding> observe(GuestFile file, GuestActivity activity) throws InterruptedException {
        if (!STATES.contains(activity.state())) {
            return Optional.empty();
        }
        var guest = file.guest();
        var now = clock.instant();
        episodes.values().removeIf(episode -> episode.lastHalted().plus(QUIET).isBefore(now));
        var disks = activity.state().equals(IO_ERROR) ? blockedDisks(guest) : List.<BlockedDisk>of();
        boolean full = !disks.isEmpty() && disks.stream().allMatch(BlockedDisk::full);
        var message = guest + " has halted (" + activity.state() + "): " + cause(file, activity.state(), disks);
        var remedy = remedy(guest, activity.state(), full);
        // A query that fails must not begin a new episode.
        var known = Optional.ofNullable(episodes.get(guest))
                .filter(episode -> episode.pid() == activity.pid()
                        && (disks.isEmpty() || episode.message().equals(message)));
        if (known.isEmpty()) {
            LOG.log(Level.ERROR, "{0}; {1}", message, remedy);
            host.events()
                    .accept(Occurrence.of("guest.halted", org.quorate.events.Severity.ERROR, message)
                            .with("guest", guest.id())
                            .with("type", guest.type().id())
                            .with("state", activity.state())
                            .withReason(remedy));
        }
        boolean reported = known.filter(Episode::resumed).isPresent();
        boolean resumed = full && hasSpace(file, disks) && resume(guest);
        if (resumed && !reported) {
            host.record(
                    guest,
                    "resumed",
                    org.quorate.events.Severity.INFO,
                    guest + " was resumed, because its storage has space again");
        }
        episodes.put(
                guest,
                new Episode(activity.pid(), known.map(Episode::message).orElse(message), now, reported || resumed));
        return Optional.of(Finding.ofNode(Severity.CRITICAL, message, remedy));
    }

    private List<BlockedDisk> blockedDisks(GuestId guest) throws InterruptedException {
        try {
            return host.runtime(guest.type()).blockedDisks(guest.id());
        } catch (GuestException e) {
            LOG.log(Level.DEBUG, e.getMessage());
            return List.of();
        }
    }

    private static String cause(GuestFile file, String state, List<BlockedDisk> disks) {
        return switch (state) {
            case IO_ERROR ->
                disks.isEmpty()
                        ? "a request to a disk has failed"
                        : disks.stream()
                                .map(disk -> (disk.full() ? "no space is left for " : "a request has failed on ")
                                        + disk.key()
                                        + setting(file, disk)
                                                .map(found -> " (" + found.volume() + ")")
                                                .orElse(""))
                                .collect(Collectors.joining(", and "));
            case "guest-panicked" -> "its kernel has panicked";
            case "watchdog" -> "its watchdog has expired";
            default -> "the hypervisor cannot execute it";
        };
    }

    private static String remedy(GuestId guest, String state, boolean full) {
        if (full) {
            return "delete files on that storage, or enlarge it; the guest then continues by itself, unless it was also suspended. Stopping it loses the pending writes";
        }
        return state.equals(IO_ERROR)
                ? "repair the storage, then run " + guest.command("resume")
                        + ". Stopping the guest loses the pending writes"
                : "examine its console and the kernel log of this node, then run " + guest.command("stop") + " and "
                        + guest.command("start");
    }

    private static Optional<GuestDisk> setting(GuestFile file, BlockedDisk disk) {
        return Disks.live(file.config()).stream()
                .filter(found -> found.key().equals(disk.key()))
                .findFirst();
    }

    /** A host path has no storage to measure. Trying is harmless: the guest halts again at its first write. */
    private boolean hasSpace(GuestFile file, List<BlockedDisk> disks) throws InterruptedException {
        for (var disk : disks) {
            var storage = setting(file, disk).flatMap(GuestDisk::volumeId).map(VolumeId::storage);
            try {
                if (storage.isPresent()
                        && space.of(storage.get())
                                .filter(HaltedGuests::isEnough)
                                .isEmpty()) {
                    return false;
                }
            } catch (StorageException e) {
                LOG.log(Level.DEBUG, e.getMessage());
                return false;
            }
        }
        return true;
    }

    /** With less than the reserve, the guest would soon halt again. */
    private static boolean isEnough(StorageUsage usage) {
        return usage.available() > 0 && usage.available() >= SpaceReserve.bytes(usage.total());
    }

    /** Resuming is as dangerous as starting, so it needs quorum, and the guest must still belong to this node. */
    private boolean resume(GuestId guest) throws InterruptedException {
        var reservations = host.reservations();
        boolean reserved = reservations.tryAcquire(guest, "resume");
        try {
            if ((!reserved
                            && reservations
                                    .holder(guest)
                                    .filter(BYSTANDERS::contains)
                                    .isEmpty())
                    || "migrate".equals(host.files().committed(guest).settings().get("lock"))) {
                return false;
            }
            new GuestConflicts(host.files().tree()).requireNone(guest);
            return host.runtime(guest.type()).retryWrites(guest.id());
        } catch (GuestException e) {
            LOG.log(Level.DEBUG, "cannot resume {0}: {1}", guest, e.getMessage());
            return false;
        } finally {
            if (reserved) {
                reservations.release(guest);
            }
        }
    }
}
