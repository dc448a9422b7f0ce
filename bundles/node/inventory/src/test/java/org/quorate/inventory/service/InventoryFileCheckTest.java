package org.quorate.inventory.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.spi.files.FileProblem;

class InventoryFileCheckTest {
    private static List<FileProblem> check(String path, String text) {
        return new InventoryFileCheck().check(path, text.getBytes(UTF_8));
    }

    @Test
    void theDirectoryDecidesWhichKeysAGuestMayHave() {
        assertThat(check("nodes/n1/lxc/100.conf", "swap: 512\n")).isEmpty();
        assertThat(check("nodes/lxc/qemu-server/100.conf", "swap: 512\n"))
                .extracting(FileProblem::line)
                .containsExactly(1);
        assertThat(check("nodes/n1/lxc/old.conf", "").toString()).contains("must be named ID.conf");
    }

    @Test
    void cronJobsAreReportedBecauseNothingRunsThem() {
        assertThat(check("replication.cfg", "local: 100-0\n\ttarget n2\n")).isEmpty();
        assertThat(check("jobs.cfg", "vzdump: a\n\tall 1\n\nvzdump: b\n\tall 1\n"))
                .isEmpty();
        assertThat(check("vzdump.cron", "0 2 * * 6 root vzdump --all\n")).hasSize(1);
        assertThat(check("vzdump.cron", "PATH=\"/usr/bin\"\n")).isEmpty();
    }
}
