package org.quorate.storage.driver;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.support.RbdImage;

/** One run of {@link org.quorate.storage.Volumes#verify}. It opens both volumes by name, so a copy that was deleted meanwhile fails. */
public record VolumeComparison(StorageTools programs, Volume source, Volume copy) {
    private static final String ATTRIBUTES = "unix:mode,uid,gid,rdev";

    /** Compares on the calling thread. */
    public void run() throws StorageException, InterruptedException {
        if (!source.format().equals("subvol")) {
            compareImages();
            return;
        }
        try {
            compareDirectories();
        } catch (ClosedByInterruptException _) {
            Thread.interrupted();
            throw new InterruptedException();
        } catch (IOException e) {
            throw Failures.cannot("compare the directories", e);
        }
    }

    /** A larger copy is equal if its additional space reads as zeros. */
    private void compareImages() throws StorageException, InterruptedException {
        if (copy.bytes() < source.bytes()) {
            throw new StorageException("the copy is smaller than the original; try again");
        }
        var output = new StringBuilder();
        try {
            programs.follow(
                    VolumeCopy.QEMU_IMG,
                    List.of(
                            "compare",
                            "-f",
                            DiskImages.format(source),
                            "-F",
                            DiskImages.format(copy),
                            RbdImage.argument(source.path()),
                            RbdImage.argument(copy.path())),
                    output::append);
        } catch (StorageException e) {
            var difference = output.toString().lines().filter(line -> line.startsWith("Content mismatch"));
            throw difference.findFirst().map(VolumeComparison::differs).orElse(e);
        }
    }

    /** Stays on one file system, as the copy did. */
    private void compareDirectories() throws IOException {
        var root = source.path().toRealPath();
        var other = copy.path().toRealPath();
        var device = Files.getAttribute(root, "unix:dev");
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                visitFile(directory, attributes);
                return device.equals(Files.getAttribute(directory, "unix:dev"))
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (Thread.currentThread().isInterrupted()) {
                    throw new ClosedByInterruptException();
                }
                var twin = other.resolve(root.relativize(file));
                boolean equal = Files.exists(twin, NOFOLLOW_LINKS)
                        && Files.readAttributes(file, ATTRIBUTES, NOFOLLOW_LINKS)
                                .equals(Files.readAttributes(twin, ATTRIBUTES, NOFOLLOW_LINKS))
                        && (!attributes.isSymbolicLink()
                                || Files.readSymbolicLink(file).equals(Files.readSymbolicLink(twin)))
                        && (!attributes.isRegularFile() || Files.mismatch(file, twin) < 0);
                if (!equal) {
                    throw new IOException(differs("/" + root.relativize(file)).getMessage());
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static StorageException differs(String place) {
        return new StorageException("the copy differs from the original (" + place + "); check the target storage");
    }
}
