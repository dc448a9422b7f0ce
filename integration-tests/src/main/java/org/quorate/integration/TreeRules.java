package org.quorate.integration;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the semantics of the cluster file system through {@code java.nio.file}. Subclasses run these tests on a FUSE mount
 * and on the {@code FileSystem} service.
 */
public abstract class TreeRules {
    private static final int LARGEST = 1 << 20;

    /** The root of a tree that is quorate, of a node whose name is the target of {@code local}. */
    protected abstract Path root() throws Exception;

    private Path root;
    private Path directory;

    @BeforeEach
    void begin() throws Exception {
        root = root();
        for (var name : List.of("rules", "priv", "nodes")) {
            removeAll(root.resolve(name));
        }
        directory = Files.createDirectory(root.resolve("rules"));
    }

    private static void removeAll(Path path) throws IOException {
        if (Files.exists(path)) {
            try (var all = Files.walk(path)) {
                for (var each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
    }

    /** Something that may be refused. */
    @FunctionalInterface
    interface Attempt {
        void run() throws IOException;
    }

    /** The words of Linux for what was refused, whichever exception says them. */
    private static String refusal(Attempt attempt) {
        try {
            attempt.run();
            return "not refused";
        } catch (NoSuchFileException e) {
            return "No such file or directory";
        } catch (FileAlreadyExistsException e) {
            return "File exists";
        } catch (AccessDeniedException e) {
            return "Permission denied";
        } catch (DirectoryNotEmptyException e) {
            return "Directory not empty";
        } catch (NotDirectoryException e) {
            return "Not a directory";
        } catch (FileSystemException e) {
            return String.valueOf(e.getReason());
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void assertRefused(String words, Attempt attempt) {
        assertThat(refusal(attempt)).startsWith(words);
    }

    private static void write(Path file, String text, OpenOption... options) throws IOException {
        try (var channel = Files.newByteChannel(file, options)) {
            channel.write(StandardCharsets.UTF_8.encode(text));
        }
    }

    @Test
    void whatIsWrittenIsReadAndAppendedTo() throws IOException {
        var file = Files.writeString(directory.resolve("grüße 日本"), "one");
        Files.writeString(file, "two", APPEND);
        assertThat(Files.readString(file)).isEqualTo("onetwo");
        assertThat(Files.size(file)).isEqualTo(6);
        write(file, "T", WRITE);
        assertThat(Files.readString(file)).isEqualTo("Tnetwo");
    }

    @Test
    void aFileHasAMebibyteAndNoMore() throws IOException {
        var file = Files.write(directory.resolve("f"), new byte[LARGEST]);
        assertRefused("File too large", () -> Files.write(file, new byte[] {1}, APPEND));
        assertRefused("File too large", () -> Files.write(directory.resolve("g"), new byte[LARGEST + 1]));
        assertThat(Files.size(file)).isEqualTo(LARGEST);
    }

    @Test
    void overwritingNeverShowsAnEmptyFile() throws IOException {
        var file = Files.writeString(directory.resolve("f"), "old");
        try (var channel = Files.newByteChannel(file, WRITE, TRUNCATE_EXISTING)) {
            assertThat(Files.readString(file)).isEqualTo("old");
            channel.write(ByteBuffer.wrap("new content".getBytes(StandardCharsets.UTF_8)));
            assertThat(Files.readString(file)).isEqualTo("new content");
        }
        Files.newByteChannel(file, WRITE, TRUNCATE_EXISTING).close();
        assertThat(file).isEmptyFile();
    }

    @Test
    void aFileThatIsOpenIsReadToItsEndAfterItsRemoval() throws IOException {
        var file = Files.writeString(directory.resolve("f"), "content");
        try (var channel = Files.newByteChannel(file)) {
            Files.delete(file);
            var read = ByteBuffer.allocate(100);
            channel.read(read);
            assertThat(new String(read.array(), 0, read.position(), StandardCharsets.UTF_8))
                    .isEqualTo("content");
        }
    }

    @Test
    void treesAreCopiedWalkedAndMatched() throws IOException {
        Files.createDirectories(directory.resolve("a/b"));
        Files.writeString(directory.resolve("a/b/f.conf"), "f");
        Files.writeString(directory.resolve("a/g.txt"), "g");
        var copy = directory.resolve("copy");
        try (var all = Files.walk(directory.resolve("a"))) {
            for (var each : all.toList()) {
                Files.copy(
                        each,
                        copy.resolve(directory.resolve("a").relativize(each).toString()));
            }
        }
        try (var all = Files.walk(copy)) {
            assertThat(all.map(each -> copy.relativize(each).toString()))
                    .containsExactlyInAnyOrder("", "b", "b/f.conf", "g.txt");
        }
        var matched = new ArrayList<String>();
        try (var some = Files.newDirectoryStream(copy, "*.{txt,conf}")) {
            some.forEach(each -> matched.add(copy.relativize(each).toString()));
        }
        assertThat(matched).containsExactly("g.txt");
        assertThat(Files.readString(copy.resolve("a/../b/./f.conf").normalize()))
                .isEqualTo("f");
    }

    @Test
    void copiesKeepTheTimeIfAskedAndReplaceIfAllowed() throws IOException {
        var file = Files.writeString(directory.resolve("f"), "new");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_700_000_000_999L));
        var target = Files.writeString(directory.resolve("g"), "old and longer");
        assertRefused("File exists", () -> Files.copy(file, target));
        Files.copy(file, target, REPLACE_EXISTING, COPY_ATTRIBUTES);
        assertThat(Files.readString(target)).isEqualTo("new");
        assertThat(Files.getLastModifiedTime(target)).isEqualTo(FileTime.fromMillis(1_700_000_000_000L));
    }

    @Test
    void filesAndEmptyDirectoriesAreMovedAndReplaced() throws IOException {
        var file = Files.writeString(directory.resolve("f"), "f");
        var other = Files.writeString(directory.resolve("g"), "g");
        var empty = Files.createDirectory(directory.resolve("empty"));
        var full = Files.createDirectories(directory.resolve("full/sub")).getParent();
        assertRefused("File exists", () -> Files.move(file, other));
        assertRefused("Directory not empty", () -> Files.move(full, directory.resolve("moved")));
        assertRefused("Directory not empty", () -> Files.move(file, full, REPLACE_EXISTING));
        assertRefused("Directory not empty", () -> Files.move(empty, full, ATOMIC_MOVE));
        assertRefused("Is a directory", () -> Files.move(file, empty, ATOMIC_MOVE));
        assertRefused("Not a directory", () -> Files.move(empty, file, ATOMIC_MOVE));
        assertRefused("No such file or directory", () -> Files.move(file, directory.resolve("missing/x")));
        Files.move(file, other, ATOMIC_MOVE);
        Files.move(other, empty, REPLACE_EXISTING);
        assertThat(Files.readString(empty)).isEqualTo("f");
        assertThat(file).doesNotExist();
    }

    @Test
    void whatMakesNoSenseIsRefusedInTheWordsOfLinux() throws IOException {
        var file = Files.writeString(directory.resolve("f"), "f");
        var missing = directory.resolve("missing");
        assertRefused("No such file or directory", () -> Files.readString(missing));
        assertRefused("No such file or directory", () -> Files.writeString(missing.resolve("f"), ""));
        assertRefused("No such file or directory", () -> Files.delete(missing));
        assertRefused("Not a directory", () -> Files.createDirectory(file.resolve("d")));
        assertRefused("Not a directory", () -> Files.newDirectoryStream(file).close());
        assertRefused("Is a directory", () -> Files.readString(directory));
        assertRefused("Is a directory", () -> Files.writeString(directory, ""));
        assertRefused("Directory not empty", () -> Files.delete(directory));
        assertRefused("File exists", () -> Files.createDirectory(directory));
        assertRefused("File exists", () -> Files.createFile(file));
        assertRefused("File name too long", () -> Files.createDirectory(directory.resolve("n".repeat(256))));
        assertRefused("Operation not permitted", () -> Files.createLink(directory.resolve("link"), file));
        assertRefused("Operation not permitted", () -> Files.createSymbolicLink(directory.resolve("link"), file));
    }

    @Test
    void aGuestHasOneConfigurationInTheClusterAndMigratesWithIt() throws IOException {
        var here = Files.createDirectories(root.resolve("nodes/x1/qemu-server")).resolve("100.conf");
        var there = Files.createDirectories(root.resolve("nodes/x2/lxc")).resolve("100.conf");
        Files.writeString(here, "memory: 1");
        assertRefused("File exists", () -> Files.createFile(there));
        assertRefused("File exists", () -> Files.writeString(there, ""));
        assertRefused("File exists", () -> Files.copy(here, there));
        Files.move(here, there);
        assertThat(Files.readString(there)).isEqualTo("memory: 1");
    }

    @Test
    void aLockIsADirectoryThatIsNeitherMovedNorTakenByForce() throws IOException {
        var lock = Files.createDirectories(root.resolve("priv/lock")).resolve("mine");
        Files.createDirectory(lock);
        assertRefused("File exists", () -> Files.createDirectory(lock));
        assertRefused("Permission denied", () -> Files.move(lock, lock.resolveSibling("yours")));
        assertRefused("Permission denied", () -> Files.setLastModifiedTime(lock, FileTime.fromMillis(0)));
        Files.delete(lock);
    }

    @Test
    void modesFollowFromThePlaceWhateverIsAskedFor() throws IOException {
        var secret =
                Files.writeString(Files.createDirectory(root.resolve("priv")).resolve("key"), "");
        var file = Files.writeString(directory.resolve("f"), "");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(mode(file)).isEqualTo("rw-r-----");
        assertThat(mode(directory)).isEqualTo("rwxr-xr-x");
        assertThat(mode(secret)).isEqualTo("rw-------");
        assertThat(mode(secret.getParent())).isEqualTo("rwx------");
        assertThat(Files.getOwner(file)).hasToString("root");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void theFilesAndLinksOfTheNodeAreReadAndNotChanged() throws IOException {
        assertThat(Files.readString(root.resolve(".members"))).startsWith("{");
        assertRefused("Permission denied", () -> Files.writeString(root.resolve(".members"), "x"));
        assertRefused("Permission denied", () -> Files.delete(root.resolve(".version")));
        var link = root.resolve("local");
        assertThat(Files.isSymbolicLink(link)).isTrue();
        var own = Files.createDirectories(root.resolve(Files.readSymbolicLink(link)));
        Files.writeString(link.resolve("f"), "through the link");
        assertThat(Files.readString(own.resolve("f"))).isEqualTo("through the link");
        assertThat(link.resolve("f").toRealPath()).isEqualTo(own.toRealPath().resolve("f"));
    }

    @Test
    void theLimitsOfTheTreeAreThoseOfTheStore() throws IOException {
        var store = Files.getFileStore(directory);
        assertThat(store.getTotalSpace()).isEqualTo(128L << 20);
        long free = store.getUsableSpace();
        Files.write(directory.resolve("f"), new byte[LARGEST]);
        assertThat(free - store.getUsableSpace()).isEqualTo(LARGEST);
    }
}
