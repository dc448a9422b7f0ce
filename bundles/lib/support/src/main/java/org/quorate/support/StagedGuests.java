package org.quorate.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files that a node brings into a cluster with its guests, from the replacement of its cluster file system until their import. Each
 * has the path that it had in that file system. Any thread may read; only one may write at a time.
 *
 * @param state the node's directory {@code state}
 */
public record StagedGuests(Path state) {
    private static final String OBSTACLES = "OBSTACLES";

    /** Returns the directory, which appears and disappears atomically. */
    public Path directory() {
        return state.resolve("guest-import");
    }

    /** Returns the protection of the guests, which is under way only in a join below Proxmox VE. */
    public ProxmoxGuests belowProxmox() {
        return new ProxmoxGuests(state.resolve("guest-import-boot"));
    }

    /** Holds a directory while it is created or deleted. */
    private Path scratch() {
        return state.resolve("guest-import.tmp");
    }

    /** Returns whether anything is staged. */
    public boolean exists() {
        return Files.exists(directory());
    }

    /** Returns whether the first attempt to import the files has not ended yet. */
    public boolean isPending() {
        return Files.notExists(directory().resolve(OBSTACLES)) && exists();
    }

    /** Returns whether the file with this path in the cluster file system is staged. */
    public boolean has(String path) {
        return Files.exists(directory().resolve(path));
    }

    /** Returns the text of a staged file. */
    public Optional<String> text(String path) throws IOException {
        try {
            return Optional.of(new String(Files.readAllBytes(directory().resolve(path)), UTF_8));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /** Returns about how many files are staged; 0 if their deletion interrupts the count. */
    public int count() throws IOException {
        try {
            return entries(directory()).size();
        } catch (NoSuchFileException _) {
            return 0;
        }
    }

    /** Returns all files by path. */
    public SortedMap<String, byte[]> read() throws IOException {
        var files = new TreeMap<String, byte[]>();
        for (var file : entries(directory())) {
            if (Files.isRegularFile(file)) {
                files.put(directory().relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        files.remove(OBSTACLES);
        return files;
    }

    /** Stages exactly these files. If some are staged already, each is replaced atomically, so that none is ever missing. */
    public void write(Map<String, byte[]> files) throws IOException {
        if (!exists()) {
            create(files);
            return;
        }
        var before = read();
        for (var file : files.entrySet()) {
            if (!Arrays.equals(before.remove(file.getKey()), file.getValue())) {
                var target = directory().resolve(file.getKey());
                DurableFiles.createDirectories(Objects.requireNonNull(target.getParent()));
                DurableFiles.write(target, file.getValue());
            }
        }
        for (var path : before.keySet()) {
            DurableFiles.delete(directory().resolve(path));
        }
    }

    private void create(Map<String, byte[]> files) throws IOException {
        DurableFiles.createDirectories(state);
        deleteScratch();
        Files.createDirectory(
                scratch(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (var file : files.entrySet()) {
            var target = scratch().resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.write(target, file.getValue());
        }
        DurableFiles.publish(scratch(), directory());
    }

    /** Returns why the remaining files could not be imported, each reason with its remedy. */
    public List<String> obstacles() throws IOException {
        return text(OBSTACLES).orElse("").lines().toList();
    }

    /** Records why the remaining files cannot be imported. */
    public void setObstacles(List<String> reasons) throws IOException {
        if (!reasons.equals(obstacles())) {
            DurableFiles.writeLines(directory().resolve(OBSTACLES), reasons);
        }
    }

    /** Deletes all files atomically. */
    public void delete() throws IOException {
        deleteScratch();
        if (exists()) {
            DurableFiles.move(directory(), scratch());
            deleteScratch();
        }
    }

    private void deleteScratch() throws IOException {
        for (var entry : entries(scratch()).reversed()) {
            Files.deleteIfExists(entry);
        }
    }

    /** Lists a directory and everything below it, each directory before its contents. */
    private static List<Path> entries(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (var entries = Files.walk(directory)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
