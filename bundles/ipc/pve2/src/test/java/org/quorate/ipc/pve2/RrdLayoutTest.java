package org.quorate.ipc.pve2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RrdLayoutTest {
    @ParameterizedTest
    @CsvSource({
        "8.1.2, '', pve2-vm/100, 10",
        "8.1.2, pve-vm-9.0/100, pve2-vm/100, 10",
        "9.1.6, '', pve-vm-9.0/100, 17",
        "9.1.6, pve2-vm, pve2-vm/100, 10",
        "9.1.6, pve2-vm/100 pve-vm-9.0, pve2-vm/100, 10",
        "9.1.6, pve2-vm pve-vm-9.0, pve-vm-9.0/100, 17",
        "9.1.6, pve2-vm/100 pve-vm-9.0/100, pve-vm-9.0/100, 17"
    })
    void theHostDecidesAndNotTheSender(
            String version, String existing, String path, int columns, @TempDir Path directory) throws IOException {
        for (var name : existing.split(" ", -1)) {
            Files.createDirectories(directory.resolve(name));
        }
        var packages = "Package: pve-cluster\nVersion: " + version + "\n\nPackage: other\nVersion: 8.0\n";
        var layout = new RrdLayout(directory, Files.writeString(directory.resolve("status"), packages));
        layout.refresh();
        for (var key : new String[] {"pve2.3-vm/100", "pve-vm-9.0/100"}) {
            var update = layout.update(key, "5:web:running:0:1700000000" + ":1".repeat(12))
                    .orElseThrow();
            assertThat(update.path()).isEqualTo(path);
            assertThat(update.values().split(":")).hasSize(1 + columns);
            assertThat(update.schema().definition(update.release()).split("DS:"))
                    .hasSize(1 + columns);
        }
    }
}
