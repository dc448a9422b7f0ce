package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.storage.command.StorageCommands;

class StorageCommandsTest {
    private final Site site;
    private final StorageCommands pvesm;

    StorageCommandsTest(@TempDir Path directory) throws IOException {
        site = new Site(directory, "dir: off\n\tpath /off\n\tdisable\n\ndir: usb\n\tpath /usb\n\tis_mountpoint 1\n");
        var node = site.node("n1");
        pvesm = new StorageCommands(node, node, site.tree);
    }

    private static String[] line(String text) {
        return text.isEmpty() ? new String[0] : text.split(" ", -1);
    }

    @Test
    void aVolumeIsAllocatedListedAndFreed() throws Exception {
        assertThat(pvesm.alloc(line("local 100 vm-100-disk-0.raw 4M --format raw"))
                        .output())
                .isEqualTo("successfully created 'local:100/vm-100-disk-0.raw'\n");
        pvesm.alloc(line("local 101  8"));
        assertThat(pvesm.list(line("local --vmid=101")).output())
                .containsPattern("local:101/vm-101-disk-0.raw +raw +images +8192 +101")
                .doesNotContain("vm-100");
        assertThat(Path.of(
                        pvesm.path(line("local:100/vm-100-disk-0.raw")).output().strip()))
                .hasSize(4 << 20);
        var status = pvesm.status(line(""));
        assertThat(status.output()).containsPattern("(?s)off +dir +disabled.*usb +dir +inactive.*local +dir +active");
        assertThat(status.errors()).startsWith("storage 'usb': nothing is mounted");
        pvesm.free(line("100/vm-100-disk-0.raw -storage local"));
        assertThatThrownBy(() -> pvesm.free(line("local:100/vm-100-disk-0.raw")))
                .hasMessageContaining("does not exist");
    }

    @Test
    void invalidArgumentsAreNamed() {
        Map.of(
                        "local 100 a.raw", "found 3 arguments, expected 4",
                        "local 99 a.raw 1", "found VMID '99'",
                        "local 100 a.raw 99999999999T", "found SIZE",
                        "local 100 a.raw 0", "greater than 0",
                        "local 100 a.raw 1 --fromat raw", "unknown option --fromat",
                        "local 100 a.raw 1 --format", "needs a value")
                .forEach((text, message) ->
                        assertThatThrownBy(() -> pvesm.alloc(line(text))).hasMessageContaining(message));
        assertThatThrownBy(() -> pvesm.free(line("local:iso/a.iso --storage usb")))
                .hasMessageContaining("is not on storage 'usb'");
    }
}
