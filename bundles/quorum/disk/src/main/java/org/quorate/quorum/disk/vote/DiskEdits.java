package org.quorate.quorum.disk.vote;

import java.util.Map;
import org.quorate.config.CorosyncConf;
import org.quorate.config.QuorumDiskOptions;

/** The changes of {@code corosync.conf} that add and remove a quorum disk. */
final class DiskEdits {
    static final String DEVICE = "quorum.device";

    private DiskEdits() {}

    /** Names the disk, which makes the nodes verify it. Other keys of the section stay. */
    static CorosyncConf named(CorosyncConf file, Map<String, String> keys) {
        var next = file.withoutAll(QuorumDiskOptions.SECTION, "device").withoutAll(QuorumDiskOptions.SECTION, "label");
        for (var key : keys.entrySet()) {
            next = next.with(QuorumDiskOptions.SECTION + "." + key.getKey(), key.getValue());
        }
        return next;
    }

    /** Makes the vote count, in place of {@code two_node}. */
    static CorosyncConf voting(CorosyncConf file) {
        var next = (votes(file) ? file : expecting(file, 1)).withoutAll("quorum", "two_node");
        return next.with(DEVICE + ".model", QuorumDiskOptions.MODEL).with(DEVICE + ".votes", "1");
    }

    static CorosyncConf removed(CorosyncConf file) {
        var next = votes(file) ? expecting(file, -1) : file;
        while (!next.sections(DEVICE).isEmpty()) {
            next = next.without(next.sections(DEVICE).getFirst());
        }
        return next;
    }

    /** Restores the keys that {@link #named} has changed. */
    static CorosyncConf restored(CorosyncConf file, CorosyncConf before) {
        if (before.sections(DEVICE).isEmpty()) {
            return removed(file);
        }
        var next = file;
        while (!next.sections(QuorumDiskOptions.SECTION).isEmpty()) {
            next = next.without(next.sections(QuorumDiskOptions.SECTION).getFirst());
        }
        for (var section : before.sections(QuorumDiskOptions.SECTION)) {
            for (var entry : section.entries()) {
                next = next.with(QuorumDiskOptions.SECTION + "." + entry.key(), entry.value());
            }
        }
        return next;
    }

    private static boolean votes(CorosyncConf file) {
        return file.sections(DEVICE).stream()
                .anyMatch(device -> device.value("model").isPresent());
    }

    /** Adjusts an explicit {@code expected_votes}, which includes the vote of a device. */
    private static CorosyncConf expecting(CorosyncConf file, int difference) {
        return file.sections("quorum").reversed().stream()
                .flatMap(quorum -> quorum.value("expected_votes").stream())
                .findFirst()
                .map(votes -> Math.max(2, Long.parseLong(votes)) + difference) // two_node allows 1
                .map(votes -> file.with("quorum.expected_votes", String.valueOf(votes)))
                .orElse(file);
    }
}
