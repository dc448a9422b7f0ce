package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.client.WaitQuorateCommand.missing;

import org.junit.jupiter.api.Test;

class WaitQuorateCommandTest {
    private static final String USABLE = "quorate=yes\ntree=synced\nmount=/etc/pve\nmounted=yes\n";

    @Test
    void quorumASynchronizedFileSystemAndTheMountAreAllRequired() {
        assertThat(missing(USABLE)).isEmpty();
        assertThat(missing(USABLE.replace("quorate=yes", "quorate=no")).orElseThrow())
                .contains("not quorate");
        assertThat(missing(USABLE.replace("synced", "none")).orElseThrow()).contains("not synchronized");
        assertThat(missing(USABLE.replace("mounted=yes", "mounted=no")).orElseThrow())
                .contains("not mounted");
    }

    @Test
    void aNodeWithoutAMountNeedsNone() {
        assertThat(missing("quorate=yes\ntree=synced\nmount=none\nmounted=no\n"))
                .isEmpty();
    }
}
