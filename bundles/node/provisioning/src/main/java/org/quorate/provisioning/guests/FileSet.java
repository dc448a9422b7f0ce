package org.quorate.provisioning.guests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.access.UserConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.tree.TreeSnapshot;

/** All or some files of a cluster file system, by path. Immutable; the arrays are shared and must not be changed. */
public final class FileSet {
    static final String USERS = "user.cfg";

    private final SortedMap<String, byte[]> files;
    private final SortedMap<Long, Guest> guests = new TreeMap<>();

    /** Copies the map. */
    public FileSet(Map<String, byte[]> files) {
        this.files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        files.forEach((path, content) -> Guest.of(path, content).ifPresent(guest -> guests.put(guest.id(), guest)));
    }

    /** Returns the files of a snapshot. */
    public static FileSet of(TreeSnapshot snapshot) {
        var files = new TreeMap<String, byte[]>();
        snapshot.files("").forEach(file -> files.put(file.path(), file.content()));
        return new FileSet(files);
    }

    /** Returns files with these texts. */
    public static FileSet ofTexts(Map<String, String> texts) {
        var files = new TreeMap<String, byte[]>();
        texts.forEach((path, text) -> files.put(path, text.getBytes(UTF_8)));
        return new FileSet(files);
    }

    /** Returns the content of each file. */
    public SortedMap<String, byte[]> files() {
        return files;
    }

    /** Returns whether the file exists. */
    public boolean has(String path) {
        return files.containsKey(path);
    }

    /** Returns no bytes for a missing file. */
    byte[] bytes(String path) {
        return files.getOrDefault(path, new byte[0]);
    }

    String text(String path) {
        return new String(bytes(path), UTF_8);
    }

    /** Returns the guests of all nodes by ID. */
    SortedMap<Long, Guest> guests() {
        return Collections.unmodifiableSortedMap(guests);
    }

    List<Guest> guestsOf(String node) {
        return guests.values().stream()
                .filter(guest -> guest.node().equals(node))
                .toList();
    }

    StorageConfig storages() {
        return StorageConfig.parse(bytes(StorageConfig.FILE));
    }

    UserConfig users() {
        return UserConfig.parse(bytes(USERS));
    }

    /** Returns the lines of {@code user.cfg} with these types, such as {@code pool}. */
    String userLines(Set<String> types) {
        return text(USERS)
                .lines()
                .filter(line -> types.contains(line.strip().split(":", 2)[0]))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }
}
