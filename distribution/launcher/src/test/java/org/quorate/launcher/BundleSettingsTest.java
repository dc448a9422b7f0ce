package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleSettingsTest {
    @Test
    void aFileBeyondALimitIsRefusedInOneLine(@TempDir Path directory) throws Exception {
        var home = new HomeDirectories(directory);
        home.create();
        var files = Map.of(
                " ".repeat(1 << 20) + "{}", "larger than the limit of 1048576 bytes",
                "{\n\"a\":" + "[".repeat(5000), "line 2: objects and arrays are nested more than 32",
                "{\"a\":" + "9".repeat(5000) + "}", "line 1: a number has more than 100");
        for (var file : files.entrySet()) {
            Files.writeString(home.settings(), file.getKey());
            assertThatThrownBy(() -> BundleSettings.of(home))
                    .isInstanceOfSatisfying(
                            StartException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
                    .hasMessageStartingWith(home.settings() + ": " + file.getValue())
                    .message()
                    .hasLineCount(1);
        }
    }

    @Test
    void aByteOrderMarkIsIgnored(@TempDir Path directory) throws Exception {
        var home = new HomeDirectories(directory);
        home.create();
        Files.writeString(home.settings(), "\uFEFF{ }\r\n");
        assertThat(Files.readString(Path.of(BundleSettings.of(home).orElseThrow())))
                .startsWith("{")
                .endsWith("\"1.0.0\" }\r\n");
    }
}
