package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.support.LocalFiles;

@Timeout(60)
class BackupTargetTest {
    private final Path file;

    BackupTargetTest(@TempDir Path directory) {
        file = directory.resolve("-a $draft's name");
    }

    /** Each new child process closes the descriptors that it inherits, which blocks on a dead mount. */
    @Test
    void theNodeHasNoDescriptorOfTheDraft() throws IOException {
        var data = new byte[3 << 20];
        new Random(1).nextBytes(data);
        try (var target = BackupTarget.create(file)) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            target.write(data);
            assertThat(new File("/proc/self/fd").listFiles()).noneMatch(open -> LocalFiles.isSame(open.toPath(), file));
        }
        assertThat(Files.readAllBytes(file)).isEqualTo(data);
    }

    @Test
    void anExistingFileIsRefused() throws IOException {
        Files.writeString(file, "kept");
        assertThatThrownBy(() -> BackupTarget.create(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("$draft's name");
        assertThat(file).hasContent("kept");
    }

    @Test
    void aWriterThatIsKilledFailsTheArchive() throws IOException {
        var target = BackupTarget.create(file);
        target.write(new byte[10]);
        var writers = ProcessHandle.current()
                .children()
                .filter(child -> LocalFiles.isSame(Path.of("/proc/" + child.pid() + "/fd/1"), file)
                        || LocalFiles.isSame(Path.of("/proc/" + child.pid() + "/fd/3"), file))
                .toList();
        assertThat(writers).hasSize(1);
        writers.getFirst().destroyForcibly();
        assertThatThrownBy(target::close).isInstanceOf(IOException.class).hasMessageContaining("exit code 137");
    }
}
