package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.tree.ClusterTree;

/**
 * Keeps a guest from starting or being moved by HA while its configuration is in a merge conflict. Two partitions then disagree on its node or its disks, and it
 * may be running elsewhere.
 */
public record GuestConflicts(ClusterTree tree) {
    private static final String RECORDS = "priv/merge-conflicts";
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 300;

    /** Waits until this node has merged its changes, which can move the guest or reveal a conflict. */
    void awaitMerge(GuestId guest) throws GuestException, InterruptedException {
        for (int poll = 0; isMerging(); poll++) {
            if (poll == MAX_POLLS) {
                throw guest.error(
                        Kind.CONFLICT,
                        "the cluster file system is merging changes; try again when 'quorate file status' shows 'synced'");
            }
            Thread.sleep(POLL);
        }
    }

    boolean isMerging() {
        return tree.status().phase().startsWith("merging");
    }

    void requireNone(GuestId guest) throws GuestException {
        var conflict = find(guest.id());
        if (conflict.isPresent()) {
            throw guest.error(Kind.CONFLICT, conflict.get());
        }
    }

    /** Describes the conflict of a guest, with the remedy; empty if it has none. */
    public Optional<String> find(long id) throws GuestException {
        var files = new GuestFiles(tree, "");
        var listed = Pattern.compile("(?m)^/nodes/[^/\\t]+/(qemu-server|lxc)/" + id + "\\.conf\\t");
        for (var merge : files.children(RECORDS).toList()) {
            if (listed.matcher(new String(files.bytes(RECORDS + "/" + merge + "/report"), UTF_8))
                    .find()) {
                return Optional.of(
                        "its configuration is in a merge conflict; review it with 'quorate file conflicts', make sure that the guest runs on no"
                                + " other node, and run quorate file acknowledge " + merge);
            }
        }
        return Optional.empty();
    }
}
