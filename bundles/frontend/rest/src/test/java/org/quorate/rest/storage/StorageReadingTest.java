package org.quorate.rest.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;

class StorageReadingTest {
    @TempDir
    Path directory;

    private StorageDefinition storage(String keys) {
        return StorageConfig.parse(("dir: here\n\tpath " + directory + "\n" + keys).getBytes(UTF_8))
                .storages()
                .getFirst();
    }

    private void write(String path, byte[] content) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.write(directory.resolve(path), content);
    }

    @Test
    void volumesHaveTheirIdsAndVirtualSizes() throws IOException {
        var base = "../190/base-190-disk-0.qcow2".getBytes(UTF_8);
        write(
                "images/100/vm-100-disk-0.qcow2",
                ByteBuffer.allocate(200)
                        .putInt(0, 0x514649fb)
                        .putLong(8, 100)
                        .putInt(16, base.length)
                        .putLong(24, 1L << 35)
                        .put(100, base)
                        .array());
        write("images/100/truncated.qcow2", new byte[2]);
        write("images/100/notes.txt", new byte[1]);
        write("template/iso/a b.iso", new byte[3]);
        write("dump/vzdump-qemu-100-x.vma", new byte[1]);
        assertThat(VolumeFile.list(storage("\tcontent images,rootdir,iso,snippets")))
                .extracting(volume -> volume.id() + " " + volume.size())
                .containsExactly(
                        "here:100/truncated.qcow2 2",
                        "here:190/base-190-disk-0.qcow2/100/vm-100-disk-0.qcow2 34359738368",
                        "here:iso/a b.iso 3");
    }

    @Test
    void aDirectoryThatMustBeMountedIsInactiveUntilItIs() throws IOException {
        assertThat(StorageUsage.measure(storage("\tis_mountpoint /")).total())
                .isEqualTo(Files.getFileStore(directory).getTotalSpace());
        assertThatThrownBy(() -> StorageUsage.measure(storage("\tis_mountpoint yes")))
                .hasMessageContaining("nothing is mounted on " + directory);
    }

    @Test
    void aBlockedProbeTimesOutAndIsNotStartedAgain() throws Exception {
        var probes = new Probes<String, Integer>();
        var mount = new CompletableFuture<Integer>();
        var blocked = probes.start("nas", mount::get);
        try {
            assertThatThrownBy(() -> Probes.await(blocked, System.nanoTime())).hasMessageContaining("does not respond");
            assertThat(probes.start("nas", () -> 2)).isSameAs(blocked);
            assertThat(probes.start("other", () -> 3).get()).isEqualTo(3);
        } finally {
            mount.complete(1);
        }
        assertThat(blocked.get()).isEqualTo(1);
        assertThat(probes.start("nas", () -> 4).get()).isEqualTo(4);
    }
}
