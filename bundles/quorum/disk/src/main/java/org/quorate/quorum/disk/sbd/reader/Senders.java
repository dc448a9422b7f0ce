package org.quorate.quorum.disk.sbd.reader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Finds out from {@code ha/fence.cfg} which agents write the poison pills. */
final class Senders {
    private static final Pattern DEVICE = Pattern.compile("(?m)^[\\h\\uFEFF]*device\\h+\\S+\\h+\"?(fence_sbd\\w*)");

    private Senders() {}

    /** Returns whether they wait for the outage time that a slot announces. The programs do not, and an unknown sender may be one. */
    static boolean awaitOutage(ClusterTree tree) {
        try {
            return awaitOutage(new String(tree.content("ha/fence.cfg"), UTF_8));
        } catch (TreeException _) {
            return false;
        }
    }

    static boolean awaitOutage(String fenceConfig) {
        return DEVICE.matcher(fenceConfig)
                .results()
                .map(device -> device.group(1))
                .collect(Collectors.toSet())
                .equals(Set.of("fence_sbd_native"));
    }
}
