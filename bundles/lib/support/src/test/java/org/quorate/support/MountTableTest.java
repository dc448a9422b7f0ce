package org.quorate.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountTableTest {
    @TempDir
    Path directory;

    @Test
    void theTopmostMountIsLast() throws IOException {
        var table = table("none /mnt/a\\040b tmpfs rw 0 0", "quorate /mnt/a\\040b fuse.quorate rw 0 0");
        assertThat(table.typesAt(Path.of("/mnt/a b"))).containsExactly("tmpfs", "fuse.quorate");
        assertThat(table.typesAt(Path.of("/mnt/a"))).isEmpty();
        assertThat(table.typesAt(Path.of("/mnt/a b/local"))).isEmpty();
    }

    @Test
    void unusualLinesHideNoOtherMount() throws IOException {
        var table = table("none /café tmpfs rw 0 0", "none /short", " /no-source\\134040 tmpfs rw 0 0");
        assertThat(table.typesAt(Path.of("/short"))).isEmpty();
        assertThat(table.typesAt(Path.of("/no-source\\040"))).containsExactly("tmpfs");
    }

    @Test
    void onlyAMountOfQuorateCountsHoweverItsPathIsWritten() throws IOException {
        var mount = Files.createDirectory(directory.toRealPath().resolve("pve"));
        var link = Files.createSymbolicLink(directory.resolve("link"), mount);
        var table = table("quorate " + mount + " fuse.quorate rw 0 0");
        assertThat(table.hasQuorateAt(mount)).isTrue();
        assertThat(table.hasQuorateAt(link)).isTrue();
        assertThat(table.hasQuorateAt(directory.resolve("./pve"))).isTrue();
        assertThat(table.hasQuorateAt(directory.resolve("missing"))).isFalse();
        assertThat(table("/dev/fuse " + mount + " fuse rw 0 0").hasQuorateAt(mount))
                .isFalse();
    }

    private MountTable table(String... lines) throws IOException {
        return new MountTable(Files.writeString(directory.resolve("mounts"), String.join("\n", lines), ISO_8859_1));
    }
}
