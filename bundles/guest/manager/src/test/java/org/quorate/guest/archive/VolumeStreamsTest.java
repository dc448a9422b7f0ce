package org.quorate.guest.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.storage.Volume;
import org.quorate.support.Programs;

class VolumeStreamsTest {
    private final Path directory;

    VolumeStreamsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /** No file system has this namespace, so tar gets the same error as on one without extended attributes. */
    @Test
    void aRestoreThatLosesAnExtendedAttributeFails() {
        assertThatThrownBy(() -> restore("--pax-option=SCHILY.xattr.unknown.label:=value"))
                .hasMessageContainingAll("unknown.label", "another storage");
    }

    @Test
    void aFileFromTheFutureIsRestored() throws Exception {
        assertThat(restore("--mtime=2099-01-01").resolve("file")).hasContent("text");
    }

    private Path restore(String option) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("file"), "text");
        var created = Programs.command("tar", "--create", "--format=pax", "--file=root.tar", option, "file")
                .directory(directory)
                .run(Duration.ofMinutes(1));
        assertThat(created.status()).isZero();
        var target = Files.createDirectory(directory.resolve("target"));
        var volume = new Volume("local:root", target, "subvol", "rootdir", 0, OptionalLong.empty(), false);
        try (var in = Files.newInputStream(directory.resolve("root.tar"))) {
            new VolumeStreams(Optional::empty).load(in, volume, new Transfer(0, _ -> {}));
        }
        return target;
    }
}
