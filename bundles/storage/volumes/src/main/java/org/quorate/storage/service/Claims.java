package org.quorate.storage.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.pve.view.VolumeReference;
import org.quorate.storage.StorageException;
import org.quorate.storage.claims.Access;
import org.quorate.storage.claims.Claim;
import org.quorate.storage.claims.ClaimFiles;
import org.quorate.storage.claims.ClaimTable;
import org.quorate.storage.claims.ClaimTable.Entry;
import org.quorate.storage.claims.OtherNodes;
import org.quorate.tree.TreeException;

/** Relates the claims of this node to its storage: finds the claims and the processes that conflict with one. Thread safe. */
final class Claims implements AutoCloseable {
    /** Ceph forgets a dead client after 30 seconds, and notices that within 5 more. */
    private static final Duration CEPH_TIMEOUT = Duration.ofSeconds(40);

    private static final Duration CEPH_POLL = Duration.ofSeconds(1);

    private final NodeStorage storage;
    private final Definitions definitions;
    private final OtherNodes others;
    private final ClaimTable table;
    private final Duration maxWait;

    /** Takes over the node's published claims. {@code maxWait} limits each wait for another user. */
    Claims(NodeStorage storage, Definitions definitions, Predicate<String> removed, Duration maxWait) {
        this.storage = storage;
        this.definitions = definitions;
        this.maxWait = maxWait;
        var files = new ClaimFiles(definitions.tree());
        others = new OtherNodes(files, definitions.node(), removed);
        table = new ClaimTable(files, definitions.node(), this::requireClosedHere, NodeLifecycle.current()::isRenaming);
    }

    NodeStorage storage() {
        return storage;
    }

    ClaimTable table() {
        return table;
    }

    OtherNodes others() {
        return others;
    }

    String node() {
        return definitions.node();
    }

    Duration shorten(Duration timeout) {
        return timeout.compareTo(maxWait) < 0 ? timeout : maxWait;
    }

    HeldClaim begin(long guest, String operation) {
        return new HeldClaim(this, guest, operation);
    }

    /** Describes claims on volumes. Guests only read their media, and thousands can share one, so those get no lasting claim. */
    List<Entry> entries(Object holder, long guest, Access access, Collection<String> volumes, String operation) {
        var config = definitions.config();
        var declared = declaredShared(guest);
        return volumes.stream()
                .flatMap(volume -> VolumeId.parse(volume).stream())
                .filter(id -> access != Access.RUN || !id.name().matches("(iso|import)/.*"))
                .map(id -> new Entry(
                        holder,
                        new Claim(node(), guest, access, id.toString(), access == Access.RUN ? "run" : operation),
                        declared.contains(id.toString())
                                || config.find(id.storage())
                                        .filter(StorageDefinition::isShared)
                                        .isPresent()))
                .toList();
    }

    private Set<String> declaredShared(long guest) {
        return definitions.view().guests().files(guest).stream()
                .filter(file -> file.node().equals(node()))
                .flatMap(file -> file.lines().references().stream())
                .filter(VolumeReference::shared)
                .map(VolumeReference::name)
                .collect(Collectors.toSet());
    }

    void markRunning(long guest, Collection<String> volumes) {
        table.publishLater(table.add(entries(ClaimTable.RUNNING, guest, Access.RUN, volumes, "")));
    }

    void markStopped(long guest) {
        table.remove(table.select(entry ->
                entry.holder().equals(ClaimTable.RUNNING) && entry.claim().guest() == guest));
    }

    Set<Long> running() {
        return table.select(entry -> entry.holder().equals(ClaimTable.RUNNING)).stream()
                .map(entry -> entry.claim().guest())
                .collect(Collectors.toSet());
    }

    /** Describes the first claim that excludes one of the entries. Warns of each that is ignored, although its node was not fenced. */
    Optional<String> conflict(List<Entry> entries, Consumer<String> log) throws StorageException, InterruptedException {
        for (var entry : entries) {
            var claim = entry.claim();
            var ahead = deletesUnknownDisk(entry) ? others.possiblyAhead() : Optional.<String>empty();
            if (ahead.isPresent()) {
                return Optional.of("node " + ahead.get()
                        + " is offline, and may have newer files in which a guest uses " + claim.volume()
                        + "; start that node, or make sure that it is off and run 'quorate fence ack " + ahead.get()
                        + "'");
            }
            for (var other : candidates(entry)) {
                if (!claim.excludes(other) || !haveSameData(claim, other)) {
                    continue;
                }
                if (other.node().equals(node()) || others.binds(other)) {
                    return Optional.of(describe(claim, other));
                }
                if (others.isUnfenced(other.node())) {
                    log.accept("WARN: node " + other.node() + " used " + claim.volume()
                            + " when it went offline. Two writers corrupt a disk; make sure that the node is off");
                }
            }
        }
        return Optional.empty();
    }

    /** A disk that an operation of this node has just created cannot be in the files of an offline node. */
    private boolean deletesUnknownDisk(Entry entry) {
        var claim = entry.claim();
        return claim.access() == Access.DELETE
                && entry.shared()
                && !claim.volume().matches("(?s)[^:]*:(backup|iso|import|vztmpl|snippets)/.*")
                && table.near(claim).stream()
                        .map(Entry::claim)
                        .noneMatch(own ->
                                own.access() == Access.CHANGE && own.volume().equals(claim.volume()));
    }

    private List<Claim> candidates(Entry entry) throws StorageException {
        try {
            var claims = new ArrayList<>(others.claimsNear(entry.claim()));
            table.near(entry.claim()).stream()
                    .filter(other -> !other.holder().equals(entry.holder())
                            || other.claim().guest() != entry.claim().guest())
                    .forEach(other -> claims.add(other.claim()));
            return claims;
        } catch (TreeException e) {
            throw new StorageException("cannot read the claims on volumes: " + e.getMessage(), e);
        }
    }

    private boolean haveSameData(Claim claim, Claim other) throws StorageException, InterruptedException {
        if (claim.access() == Access.CREATE
                || other.access() == Access.CREATE
                || claim.volume().equals(other.volume())) {
            return true;
        }
        if (!VolumeNames.fileName(claim.volume()).equals(VolumeNames.fileName(other.volume()))) {
            return false;
        }
        var volume = storage.find(claim.volume());
        return volume.isPresent() && storage.guard(volume.get()).isNamed(other.volume(), other.node());
    }

    private String describe(Claim claim, Claim other) {
        var remedy = other.access() == Access.RUN ? "stop the guest there first" : "wait for its task, or stop that";
        if (!other.node().equals(node())) {
            remedy += ". If that node has no such process, run 'pvesm release " + other.node() + " --force'";
        }
        if (others.isUnfenced(other.node())) {
            remedy = "that node is offline; start it, or make sure that it is off and run 'pvesm release "
                    + other.node() + "'";
        }
        return "volume " + (claim.access() == Access.CREATE ? other : claim).volume() + " is in use by "
                + other.holder() + "; " + remedy;
    }

    /** Throws if a process writes to a claimed volume: on this machine, or on any machine for a Ceph image. */
    void requireNoWriter(Claim claim, Consumer<String> log) throws StorageException, InterruptedException {
        var volume = storage.find(claim.volume());
        if (volume.isEmpty()) {
            return;
        }
        var guard = storage.guard(volume.get());
        if (!guard.isCephImage()) {
            // QEMU locks the files that it opens, and a start must not examine the processes of all other guests.
            if (claim.access() != Access.RUN) {
                guard.requireNoLocalWriter();
            }
            return;
        }
        long start = System.nanoTime();
        for (boolean first = true; ; first = false) {
            var client = guard.cephClient();
            if (client.isEmpty() || (first && claim.access() == Access.RUN && guard.isAttachedToOther(claim.guest()))) {
                return;
            }
            var problem = "volume " + claim.volume() + " is open for writing in the Ceph client " + client.get();
            if (System.nanoTime() - start >= shorten(CEPH_TIMEOUT).toNanos()) {
                throw new StorageException(
                        problem + "; the guest may still run on that machine, so stop it there first");
            }
            if (first) {
                log.accept(problem + "; waiting up to " + CEPH_TIMEOUT.toSeconds() + " s, in case that has failed");
            }
            Thread.sleep(CEPH_POLL);
        }
    }

    /** Ceph itself shows the clients of an image, and a storage that is no longer enabled here has no new users. */
    private void requireClosedHere(String id) throws StorageException, InterruptedException {
        var config = definitions.config();
        if (VolumeId.parse(id)
                .flatMap(volume -> config.find(volume.storage()))
                .filter(found -> found.isOn(node()))
                .isPresent()) {
            var volume = storage.find(id);
            if (volume.isPresent() && !storage.guard(volume.get()).isCephImage()) {
                storage.guard(volume.get()).requireNoLocalWriter();
            }
        }
    }

    @Override
    public void close() {
        table.close();
    }
}
