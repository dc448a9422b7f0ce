package org.quorate.tools.bench;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RingLogTest {
    @Test
    void readsOnlyNewCompleteLines(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("log"), "INFO ring 1.4: members [1, 2, 3]\n");
        var log = new RingLog(file);
        Files.writeString(file, "INFO ring 1.8: members [1,", APPEND);
        assertThat(log.members()).isZero();
        Files.writeString(file, " 2]\n", APPEND);
        assertThat(log.members()).isEqualTo(2);
        Files.writeString(file, "INFO ring 1.c: members [1]\n");
        assertThat(log.count()).as("after a rotation").isEqualTo(2);
    }

    @Test
    void readsTheLogOfCorosync(@TempDir Path directory) throws Exception {
        var log = new RingLog(directory.resolve("log"));
        assertThat(log.count()).isZero();
        Files.writeString(directory.resolve("log"), """
                [TOTEM ] A new membership (1.9) was formed. Members joined: 2
                [QUORUM] Members[2]: 1 2
                [QUORUM] Sync members[3]: 1 2 3
                """);
        assertThat(log.count()).isEqualTo(1);
        assertThat(log.members()).isEqualTo(2);
    }
}
