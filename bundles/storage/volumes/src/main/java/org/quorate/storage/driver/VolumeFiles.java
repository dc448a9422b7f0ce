package org.quorate.storage.driver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Reads the volumes of a file storage. Blocks on a dead mount. */
record VolumeFiles(StorageDirectory directory) {
    private static final System.Logger LOG = System.getLogger(VolumeFiles.class.getName());

    /** Lists the volumes of the given content types. One that cannot be read does not hide the others. */
    List<ListedVolume> list(List<String> contents) throws IOException, StorageException {
        var volumes = new ArrayList<ListedVolume>();
        for (var name : names(contents, false)) {
            try {
                read(name, true).ifPresent(volumes::add);
            } catch (IOException _) {
                volumes.add(new ListedVolume(unreadable(name), Instant.EPOCH));
            }
        }
        return volumes;
    }

    /** Lists the disks of all guests, and fails if any cannot be read. */
    List<Volume> allDisks() throws IOException, StorageException {
        var volumes = new ArrayList<Volume>();
        for (var name : names(List.of(StorageDirectory.IMAGES), true)) {
            read(name, true).map(ListedVolume::volume).ifPresent(volumes::add);
        }
        return volumes;
    }

    private List<String> names(List<String> contents, boolean complete) throws IOException, StorageException {
        var names = new ArrayList<String>();
        var types = contents.stream().map(content -> content.equals("rootdir") ? StorageDirectory.IMAGES : content);
        for (var content : types.distinct().toList()) {
            var parent = directory.directory(content);
            if (parent.isEmpty()) {
                continue;
            }
            for (var child : children(parent.get())) {
                if (!content.equals(StorageDirectory.IMAGES)) {
                    names.add(content + "/" + child);
                } else if (child.matches("[0-9]{1,9}")) {
                    try {
                        children(parent.get().resolve(child)).forEach(disk -> names.add(child + "/" + disk));
                    } catch (IOException e) {
                        if (complete) {
                            throw e;
                        }
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "storage ''{0}'': cannot list the volumes of guest {1}: {2}",
                                directory.storage().id(),
                                child,
                                e);
                    }
                }
            }
        }
        return names.stream().filter(directory::isValid).toList();
    }

    /** Returns whether the directory of any of the storage's content types has an entry. */
    boolean hasFiles() throws IOException, StorageException {
        for (var content : directory.storage().content()) {
            var parent = directory.directory(content.equals("rootdir") ? StorageDirectory.IMAGES : content);
            if (parent.isPresent() && !children(parent.get()).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Describes a volume under the name that the caller used. */
    Optional<Volume> find(String name) throws IOException, StorageException {
        return read(name, false).map(ListedVolume::volume);
    }

    /** Also describes a file that exists but cannot be read. */
    Optional<Volume> findEvenIfUnreadable(String name) throws IOException, StorageException {
        try {
            return find(name);
        } catch (IOException e) {
            if (!Files.exists(directory.path(name), LinkOption.NOFOLLOW_LINKS)) {
                throw e; // The storage has failed, not the file.
            }
            return Optional.of(unreadable(name));
        }
    }

    private Volume unreadable(String name) throws StorageException {
        return Failures.unreadable(directory.storage(), name, directory.path(name), StorageDirectory.content(name));
    }

    /** Returns the file names in a directory, without those that this node's locale cannot represent. */
    static List<String> children(Path parent) throws IOException {
        try (var children = Files.list(parent)) {
            return children.map(child -> child.getFileName().toString())
                    .filter(name -> name.indexOf('\uFFFD') < 0)
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Optional<ListedVolume> read(String name, boolean nameBase) throws IOException, StorageException {
        var file = directory.path(name);
        var storage = directory.storage();
        var id = new VolumeId(storage.id(), name);
        var format = id.format().orElseThrow();
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            boolean subvol = format.equals("subvol");
            if (subvol ? !attributes.isDirectory() : !attributes.isRegularFile()) {
                return Optional.empty();
            }
            var header = ImageHeader.read(file, format, subvol ? 0 : attributes.size());
            var content = StorageDirectory.content(name);
            var base = header.base().filter(_ -> nameBase && content.equals(StorageDirectory.IMAGES));
            var volume = new Volume(
                    storage.id() + ":" + base.map(image -> image + "/").orElse("") + name,
                    file,
                    format,
                    subvol ? "rootdir" : content,
                    header.bytes(),
                    id.owner().map(OptionalLong::of).orElseGet(OptionalLong::empty),
                    storage.shared());
            return Optional.of(
                    new ListedVolume(volume, attributes.lastModifiedTime().toInstant()));
        } catch (NoSuchFileException _) { // also a dangling link
            return Optional.empty();
        }
    }
}
