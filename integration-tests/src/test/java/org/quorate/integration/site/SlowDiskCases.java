package org.quorate.integration.site;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that one of two nodes continues at full speed when the disk of the other is slow. */
interface SlowDiskCases {
    Site site();

    @Test
    default void aNodeWithASlowDiskLeavesTheWritesToItsPeer() {
        var n1 = site().node(1);
        var n2 = site().node(2);
        n2.faults().slowFsync(Duration.ofMillis(1500));
        n1.await(
                "date >/etc/pve/slow; quorate shell -c tree:status",
                "Writable: +yes\nMembers: +1\n.*Problem: +n2: the database is too slow");
        n1.run("echo written >/etc/pve/slow");

        n2.faults().heal();
        n2.await("cat /etc/pve/slow", "^written");
    }
}
