package org.quorate.quorum.disk.sbd.reader;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogsTest {
    @Test
    void refusesNoWatchdogAndThatOfHa(@TempDir Path directory) throws IOException {
        var file = Files.createFile(directory.resolve("watchdog"));
        var link = Files.createSymbolicLink(directory.resolve("link"), file);
        var watchdogs = new Watchdogs();
        assertThatThrownBy(() -> watchdogs.find("", "", Duration.ZERO)).hasMessageContaining("no watchdog");
        assertThatThrownBy(() -> watchdogs.find(file.toString(), "kernel:" + link, Duration.ZERO))
                .hasMessageContaining("HA also uses");
        assertThatThrownBy(() -> watchdogs.find("board:x", "", Duration.ZERO)).hasMessageContaining("type 'board'");
    }

    @Test
    void selectsNoSysRqTriggerWithoutAWatchdogDevice(@TempDir Path directory) throws IOException {
        var file = Files.createFile(directory.resolve("watchdog"));
        for (var watchdog : List.of("", file.toString(), file + ".missing")) {
            assertThatThrownBy(() -> SysRq.trigger("", watchdog)).hasMessageContaining("without a watchdog device");
        }
    }
}
