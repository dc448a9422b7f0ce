package org.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    @TempDir
    Path directory;

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private List<Path> entries() throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    @Test
    void createsMissingDirectories() throws IOException {
        var file = directory.resolve("a/b/file");
        DurableFiles.writeLines(file, List.of("one", "two"));
        assertThat(Files.readString(file)).isEqualTo("one\ntwo\n");
    }

    @Test
    void aFailedWriteKeepsTheOldContentAndLeavesNoDraft() throws IOException {
        var file = Files.writeString(directory.resolve("file"), "old");
        assertThatThrownBy(() -> DurableFiles.write(file, out -> {
                    out.write(new byte[100_000]);
                    throw new IOException("disk full");
                }))
                .hasMessage("disk full");
        assertThat(file).hasContent("old");
        assertThat(entries()).containsExactly(file);
    }

    @Test
    void permissionsAreSetBeforeTheContentIsWritten() throws IOException {
        DurableFiles.write(directory.resolve("key"), DurableFiles.PRIVATE, _ -> {
            assertThat(permissions(entries().getFirst())).isEqualTo("rw-------");
        });
        assertThat(permissions(directory.resolve("key"))).isEqualTo("rw-------");
    }

    @Test
    void anExistingFileKeepsItsPermissionsRegardlessOfTheUmask() throws IOException {
        var file = directory.resolve("file");
        DurableFiles.write(file, "rw-rw--w-", new byte[1]);
        DurableFiles.writeString(file, "new");
        assertThat(permissions(file)).isEqualTo("rw-rw--w-");
    }

    @Test
    void worksOnAnInterruptedThread() throws IOException {
        Thread.currentThread().interrupt();
        try {
            DurableFiles.writeString(directory.resolve("file"), "new");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(directory.resolve("file")).hasContent("new");
    }

    @Test
    void publishesADirectoryWithADanglingLink() throws IOException {
        var draft = Files.createDirectory(directory.resolve("draft"));
        Files.writeString(draft.resolve("file"), "content");
        Files.createSymbolicLink(draft.resolve("link"), Path.of("missing"));
        DurableFiles.publish(draft, directory.resolve("done"));
        assertThat(directory.resolve("done/file")).hasContent("content");
        assertThat(draft).doesNotExist();
    }

    @Test
    void deleteReturnsWhetherTheFileExisted() throws IOException {
        var file = Files.createFile(directory.resolve("file"));
        assertThat(DurableFiles.delete(file)).isTrue();
        assertThat(DurableFiles.delete(file)).isFalse();
    }

    @Test
    void aFileInPlaceOfADirectoryIsReported() throws IOException {
        var file = Files.createFile(directory.resolve("file"));
        assertThatThrownBy(() -> DurableFiles.writeString(file.resolve("child"), ""))
                .isInstanceOf(FileAlreadyExistsException.class);
    }
}
