package org.quorate.storage.driver;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.node.mode.PassiveMode;
import org.quorate.storage.StorageException;
import org.quorate.threads.Supervised;

/**
 * Keeps other local users away from the data of guests. The mode of a container's directory volume belongs to the container, so the guest's
 * directory above it is closed instead. Thread safe.
 */
final class PrivateFiles {
    private static final System.Logger LOG = System.getLogger(PrivateFiles.class.getName());
    private static final int OTHERS = 07;
    private static final int MODE = 07777;

    private final Set<Path> examined = ConcurrentHashMap.newKeySet();

    /** Removes the permissions of other users. Leaves a link and its target alone, because the operator has made them. */
    static void close(Path path) {
        try {
            int mode = (int) Files.getAttribute(path, "unix:mode", NOFOLLOW_LINKS);
            if ((mode & OTHERS) != 0 && !Files.isSymbolicLink(path)) {
                Files.setAttribute(path, "unix:mode", mode & MODE & ~OTHERS, NOFOLLOW_LINKS);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "other users can read {0}, because its mode cannot be changed: {1}",
                    path,
                    e);
        }
    }

    /**
     * Closes what releases up to 0.3.0 have left open: the directories with container volumes, and the images for import. ISO images and
     * templates stay as they are, because other programs often share them. Does not block.
     */
    void closeOnce(StorageDirectory storage) {
        if (!PassiveMode.isBelowProxmox() && Files.isDirectory(storage.base()) && examined.add(storage.base())) {
            Thread.ofPlatform()
                    .daemon()
                    .name("quorate-storage-modes")
                    .start(Supervised.logged(() -> closeAll(storage)));
        }
    }

    private static void closeAll(StorageDirectory storage) {
        try {
            var images = storage.directory(StorageDirectory.IMAGES).orElseThrow();
            for (var guest : VolumeFiles.children(images)) {
                var directory = images.resolve(guest);
                if (guest.matches("[0-9]{1,9}")
                        && Files.isDirectory(directory, NOFOLLOW_LINKS)
                        && VolumeFiles.children(directory).stream().anyMatch(name -> name.endsWith(".subvol"))) {
                    close(directory);
                }
            }
            if (storage.storage().content().contains("import")) {
                var imports = storage.directory("import").orElseThrow();
                var owner = Files.getOwner(Path.of("/proc/self"));
                for (var name : VolumeFiles.children(imports)) {
                    var file = imports.resolve(name);
                    if (storage.isValid("import/" + name)
                            && Files.isRegularFile(file, NOFOLLOW_LINKS)
                            && Files.getOwner(file).equals(owner)) {
                        close(file);
                    }
                }
            }
        } catch (IOException | StorageException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot check whether other users can read the storage ''{0}'': {1}",
                    storage.storage().id(),
                    e);
        }
    }
}
