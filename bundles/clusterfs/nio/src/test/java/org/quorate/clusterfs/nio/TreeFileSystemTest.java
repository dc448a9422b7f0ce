package org.quorate.clusterfs.nio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.tree.TreeException;

/** What is this way's own; the rules that it shares with the mount are in the integration tests. */
class TreeFileSystemTest {
    private final MemoryTree tree = new MemoryTree(InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000)));
    private final TreeEvents events = new TreeEvents();
    private final TreeFileSystem files = new TreeFileSystem(tree, events);

    TreeFileSystemTest() {
        tree.setListener(events);
        tree.addLocalLink("local", "nodes/n1");
    }

    private Path path(String text) {
        return files.getPath(text);
    }

    @Test
    void aFileIsWrittenInOneChangeHoweverLargeItIs() throws IOException {
        Files.write(path("f"), new byte[100_000]);
        assertThat(tree.takeChanges()).containsExactly("create f", "write f");
        Files.write(path("f"), new byte[200_000]);
        assertThat(tree.takeChanges()).containsExactly("write f");
        Files.writeString(path("f"), "less");
        assertThat(tree.takeChanges()).containsExactly("truncate f", "write f");
        Files.copy(path("f"), path("g"));
        tree.takeChanges();
        Files.copy(path("f"), path("g"), StandardCopyOption.REPLACE_EXISTING);
        Files.move(path("f"), path("g"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(tree.takeChanges()).containsExactly("put g", "rename f to g");
    }

    @Test
    void whatCannotBeReplacedStays() throws IOException {
        Files.writeString(path("f"), "text");
        assertThatThrownBy(() -> Files.write(path("f"), new byte[(1 << 20) + 1]))
                .hasMessage("f: File too large");
        assertThat(Files.readString(path("f"))).isEqualTo("text");
    }

    @Test
    void withoutQuorumFilesAreReadAndNothingIsChanged() throws IOException {
        Files.writeString(path("f"), "text");
        tree.setQuorate(false);
        assertThat(Files.readString(path("f"))).isEqualTo("text");
        assertThat(Files.isWritable(path("f"))).isFalse();
        assertThat(Files.getFileStore(path("f")).isReadOnly()).isTrue();
        assertThatThrownBy(() -> Files.writeString(path("f"), "other")).isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> Files.createDirectory(path("d")))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessage("d: Permission denied (mkdir d: no quorum)")
                .hasCauseInstanceOf(TreeException.class);
        assertThat(Files.readString(path("f"))).isEqualTo("text");
    }

    @Test
    void anOpenFileStaysTheSameWhenItIsRenamedAndEndsWithItsRemoval() throws IOException {
        Files.writeString(path("f"), "one");
        try (var channel = Files.newByteChannel(path("f"), StandardOpenOption.APPEND)) {
            Files.move(path("f"), path("g"));
            channel.write(ByteBuffer.wrap(new byte[] {'!'}));
            assertThat(Files.readString(path("g"))).isEqualTo("one!");
            Files.delete(path("g"));
            assertThatThrownBy(() -> channel.write(ByteBuffer.allocate(1))).isInstanceOf(NoSuchFileException.class);
        }
        assertThat(path("g")).doesNotExist();
    }

    @Test
    void temporaryFilesGoWhenTheyAreClosed() throws IOException {
        try (var channel = Files.newByteChannel(
                path("t"),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            channel.write(ByteBuffer.allocate(10));
            assertThat(path("t")).hasSize(10);
        }
        assertThat(path("t")).doesNotExist();
    }

    @Test
    void attributesAreReadAndSetByName() throws IOException {
        Files.writeString(path("f"), "text");
        assertThat(Files.readAttributes(path("f"), "size,isRegularFile"))
                .isEqualTo(Map.of("size", 4L, "isRegularFile", true));
        assertThat(Files.readAttributes(path("f"), "posix:*")).containsKeys("permissions", "owner", "group", "fileKey");
        var time = FileTime.fromMillis(4_000_000_000_000L);
        Files.setAttribute(path("f"), "basic:lastModifiedTime", time);
        assertThat(Files.getLastModifiedTime(path("f"))).isEqualTo(time);
        assertThatThrownBy(() -> Files.getAttribute(path("f"), "colour"))
                .hasMessageContaining("'colour'; available attributes");
        assertThatThrownBy(() -> Files.getAttribute(path("f"), "dos:hidden")).hasMessageContaining("view 'dos'");
    }

    @Test
    void filesBelongToRootAndNobodyElse() throws IOException {
        Files.writeString(path("f"), "text");
        var owners = files.getUserPrincipalLookupService();
        Files.setOwner(path("f"), owners.lookupPrincipalByName("root"));
        assertThat(Files.getOwner(path("f"))).hasToString("root");
        assertThatThrownBy(() -> owners.lookupPrincipalByName("daemon"))
                .isInstanceOf(UserPrincipalNotFoundException.class);
        assertThatThrownBy(() -> Files.setOwner(path("f"), () -> "daemon")).hasMessage("f: Operation not permitted");
    }

    @Test
    void itEndsWithItsTreeAndNotByWhoUsesIt() throws IOException {
        Files.writeString(path("f"), "text");
        assertThatThrownBy(files::close).isInstanceOf(UnsupportedOperationException.class);
        try (var channel = Files.newByteChannel(path("f"))) {
            files.end();
            assertThat(files.isOpen()).isFalse();
            assertThatThrownBy(() -> channel.read(ByteBuffer.allocate(1)))
                    .isInstanceOf(ClosedFileSystemException.class);
        }
    }
}
