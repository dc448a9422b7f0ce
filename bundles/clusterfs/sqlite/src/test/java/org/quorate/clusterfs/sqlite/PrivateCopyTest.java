package org.quorate.clusterfs.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateCopyTest {
    @TempDir
    Path directory;

    @Test
    void aCopyIsPrivateAndTemporary() throws Exception {
        var database = Files.writeString(directory.resolve("any.db"), "secret");
        Path parent;
        try (var copy = PrivateCopy.of(database)) {
            parent = Objects.requireNonNull(copy.file().getParent());
            assertThat(copy.file()).hasContent("secret");
            assertThat(Files.getPosixFilePermissions(parent)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
        assertThat(parent).doesNotExist();
    }

    @Test
    void onlyAnAbandonedCopyIsDeletedByTheNext() throws Exception {
        var database = Files.writeString(directory.resolve("any.db"), "secret");
        try (var used = PrivateCopy.of(database)) {
            var temporary = used.file().resolve("../..").normalize();
            var abandoned = Files.createTempDirectory(temporary, "quorate-tree-0-");
            Files.copy(database, abandoned.resolve("config.db"));

            PrivateCopy.of(database).close();

            assertThat(abandoned).doesNotExist();
            assertThat(used.file()).exists();
        }
    }
}
