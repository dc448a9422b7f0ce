package org.quorate.storage.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;

/**
 * Maps the volume names of a file storage to paths.
 *
 * @param base the directory of the storage on this node
 * @param mountPoint the directory that must be mounted for the storage to be active
 * @param images the directory of the disks, which is resolved once because it is needed for each of them
 */
record StorageDirectory(StorageSettings storage, Path base, Optional<Path> mountPoint, Path images) {
    static final String IMAGES = "images";

    private static final String FILE = "((?!\\.\\.?$)[^/\\p{Cntrl}]+)";
    private static final Pattern DISK = Pattern.compile("(?:[0-9]{1,9}/base-[^/\\p{Cntrl}]+/)?([0-9]{1,9})/" + FILE);
    private static final Pattern OTHER = Pattern.compile("(iso|vztmpl|backup|snippets|import)/" + FILE);

    /** Locates a storage. {@code paths} applies to unshared storage. */
    static StorageDirectory of(StorageSettings storage, LocalPaths paths) throws StorageException {
        var root = storage.shared() ? LocalPaths.UNCHANGED : paths;
        var definition = definition(storage);
        var path =
                definition.path().orElseThrow(() -> new StorageException("it has no valid path; correct storage.cfg"));
        var mountPoint = definition.mountPoint();
        var base = root.resolve(absolute(path));
        return new StorageDirectory(
                storage,
                base,
                mountPoint.isEmpty() ? Optional.empty() : Optional.of(root.resolve(absolute(mountPoint.get()))),
                below(base, definition.directory(IMAGES).orElseThrow()));
    }

    private static StorageDefinition definition(StorageSettings storage) {
        return new StorageDefinition(new Section(0, storage.type(), storage.id(), storage.keys(), Map.of()));
    }

    private static Path below(Path root, String path) throws StorageException {
        return root.resolve(Path.of("/").relativize(absolute(path)));
    }

    private static Path absolute(String path) throws StorageException {
        try {
            return Path.of("/", path).normalize();
        } catch (InvalidPathException e) {
            throw unrepresentable(path, e);
        }
    }

    private static StorageException unrepresentable(String path, InvalidPathException e) {
        return new StorageException(
                "'" + path + "' is not a valid path in this node's locale; use ASCII characters", e);
    }

    static boolean mayCreateBase(StorageSettings storage) throws StorageException {
        if (definition(storage).hasTrailingComment("path")) {
            throw new StorageException(
                    "a comment follows its path in storage.cfg; move the comment to a line of its own");
        }
        return Keys.flag(storage, "create-base-path", Keys.flag(storage, "mkdir", true));
    }

    /** Creates the missing directory of a storage, unless its keys forbid that. */
    static void createBase(StorageSettings storage, Path base) throws StorageException, IOException {
        if (!mayCreateBase(storage)) {
            throw inaccessible(base);
        }
        Files.createDirectories(base);
    }

    static StorageException inaccessible(Path base) {
        return new StorageException("cannot access the directory " + base + "; create it or check its permissions");
    }

    /** Returns the directory of a content type; empty for an unknown type. */
    Optional<Path> directory(String content) throws StorageException {
        var directory = definition(storage).directory(content);
        return directory.isEmpty() ? Optional.empty() : Optional.of(below(base, directory.get()));
    }

    /** Returns the content type of a valid name; {@code images} for the disks of all guests. */
    static String content(String name) {
        return DISK.matcher(name).matches() ? IMAGES : name.substring(0, name.indexOf('/'));
    }

    /** Returns whether a name identifies a file of a known format directly in the directory of its content type or guest. */
    boolean isValid(String name) {
        return (DISK.matcher(name).matches() || OTHER.matcher(name).matches())
                && new VolumeId(storage.id(), name).format().isPresent();
    }

    /** Does the same as {@link #path}, but takes any name of the form {@code ID/FILE} unchecked. For comparing thousands of files. */
    Path locate(String name) throws StorageException {
        if (name.isEmpty() || !Character.isDigit(name.charAt(0)) || name.indexOf('/') != name.lastIndexOf('/')) {
            return path(name);
        }
        try {
            return images.resolve(name);
        } catch (InvalidPathException e) {
            throw unrepresentable(name, e);
        }
    }

    /** Returns the file of a volume. */
    Path path(String name) throws StorageException {
        if (!isValid(name)) {
            throw new StorageException(
                    "'" + name + "' is not a volume name; use a name such as 100/vm-100-disk-0.raw or iso/debian.iso");
        }
        var disk = DISK.matcher(name);
        if (!disk.matches()) {
            return below(directory(content(name)).orElseThrow(), name.substring(name.indexOf('/') + 1));
        }
        try {
            return images.resolve(disk.group(1) + "/" + disk.group(2)); // neither part can be '..'
        } catch (InvalidPathException e) {
            throw unrepresentable(name, e);
        }
    }
}
