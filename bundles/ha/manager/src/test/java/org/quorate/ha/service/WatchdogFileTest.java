package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The system calls, on a plain file. */
class WatchdogFileTest {
    @TempDir
    Path directory;

    @Test
    void aFileWithoutTheIoctlsReportsNothingAndIsFedDespiteAnInterrupt() throws IOException {
        var path = Files.createFile(directory.resolve("device"));
        try (var file = WatchdogFile.open(path)) {
            assertThat(file.timeoutSeconds()).isEmpty();
            assertThat(file.options()).isEmpty();
            Thread.currentThread().interrupt();
            try {
                file.write('V');
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
        }
        assertThat(path).hasContent("V");
    }

    @Test
    void aMissingDeviceIsNotCreated() {
        var path = directory.resolve("missing");
        assertThatThrownBy(() -> WatchdogFile.open(path)).hasMessageStartingWith("cannot open " + path + ": ");
        assertThat(path).doesNotExist();
    }
}
