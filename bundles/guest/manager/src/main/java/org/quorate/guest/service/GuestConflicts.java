package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.regex.Pattern;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;

/**
 * Keeps a guest from starting while its configuration is in a merge conflict. Two partitions then disagree on its node or its disks, and it
 * may be running elsewhere.
 */
record GuestConflicts(GuestFiles files) {
    private static final String RECORDS = "priv/merge-conflicts";
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 300;

    /** Waits until this node has merged its changes, which can move the guest or reveal a conflict. */
    void awaitMerge(GuestId guest) throws GuestException, InterruptedException {
        for (int poll = 0; files.tree().status().phase().startsWith("merging"); poll++) {
            if (poll == MAX_POLLS) {
                throw guest.error(
                        Kind.CONFLICT,
                        "the cluster file system is merging changes; try again when tree:status shows 'synced'");
            }
            Thread.sleep(POLL);
        }
    }

    void requireNone(GuestId guest) throws GuestException {
        var listed = Pattern.compile("(?m)^/nodes/[^/\\t]+/(qemu-server|lxc)/" + guest.id() + "\\.conf\\t");
        for (var merge : files.children(RECORDS).toList()) {
            if (listed.matcher(new String(files.bytes(RECORDS + "/" + merge + "/report"), UTF_8))
                    .find()) {
                throw guest.error(
                        Kind.CONFLICT,
                        "its configuration is in a merge conflict; review it with tree:conflicts, make sure that the guest runs on no"
                                + " other node, and run tree:acknowledge " + merge);
            }
        }
    }
}
