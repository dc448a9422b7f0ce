package org.quorate.storage.driver;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.storage.SpaceGuard;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.driver.StorageTools.Program;
import org.quorate.support.LocalFiles;
import org.quorate.support.RbdImage;

/** One run of {@link org.quorate.storage.Volumes#copy}. */
public final class VolumeCopy {
    static final Program QEMU_IMG = new Program("qemu-img", "qemu-utils", true);
    private static final Program CP = new Program("cp", "coreutils", true);
    private static final Program SYNC = new Program("sync", "coreutils");
    private static final Pattern PROGRESS = Pattern.compile("(?s).*\\(([0-9]{1,3})\\.[0-9]+/100%\\)");

    private final StorageTools programs;
    private final Volume source;
    private final Volume target;
    private final Consumer<String> log;
    private int percent;

    /** Prepares the copy. */
    public VolumeCopy(StorageTools programs, Volume source, Volume target, Consumer<String> log) {
        this.programs = programs;
        this.source = source;
        this.target = target;
        this.log = log;
    }

    /** Copies on the calling thread. A limit of 0 is none. */
    public void run(long bytesPerSecond, SpaceGuard space) throws StorageException, InterruptedException {
        boolean directory = source.format().equals("subvol");
        if (directory != target.format().equals("subvol")) {
            throw new StorageException(
                    "a directory and a disk image cannot be converted into each other; choose a storage for the same format");
        }
        if (LocalFiles.isSame(source.path(), target.path())) {
            throw new StorageException("both are the same volume; choose another target");
        }
        space.check();
        try {
            if (directory) {
                copyDirectory(bytesPerSecond, space);
            } else {
                copyImage(bytesPerSecond, space);
            }
        } catch (ClosedByInterruptException _) {
            Thread.interrupted();
            throw new InterruptedException();
        } catch (IOException e) {
            throw Failures.cannot("transfer the data", e);
        }
        log.accept("copied " + source.id() + " to " + target.id());
    }

    private void copyDirectory(long bytesPerSecond, SpaceGuard space) throws StorageException, InterruptedException {
        if (bytesPerSecond > 0) {
            log.accept("the bandwidth limit does not apply to the directory " + source.id());
        }
        var to = target.path().toAbsolutePath().toString();
        // With --archive alone, cp drops extended attributes silently if the target cannot store them.
        programs.follow(
                CP,
                List.of(
                        "--archive",
                        "--preserve=xattr",
                        "--one-file-system",
                        source.path().toAbsolutePath() + "/.",
                        to),
                _ -> space.check());
        programs.follow(SYNC, List.of("--file-system", to), _ -> {});
    }

    private void copyImage(long bytesPerSecond, SpaceGuard space)
            throws StorageException, InterruptedException, IOException {
        var from = DiskImages.format(source);
        var to = DiskImages.format(target);
        var checked = sourceVersion();
        DiskImages.requireSelfContained(source.path(), from);
        DiskImages.requireSelfContained(target.path(), to);
        var arguments = new ArrayList<>(List.of("convert", "-p", "-n", "--target-is-zero", "-f", from, "-O", to));
        if (bytesPerSecond > 0) {
            arguments.addAll(List.of("-r", Long.toString(bytesPerSecond)));
        }
        arguments.addAll(Files.isRegularFile(target.path()) ? List.of("-t", "writeback") : List.of("-t", "none", "-W"));
        arguments.addAll(List.of(RbdImage.argument(source.path()), RbdImage.argument(target.path())));
        // A descriptor that is open from the start reports every failed writeback, even one that qemu-img has already
        // seen.
        try (var written = RbdImage.of(target.path()).isPresent() ? null : FileChannel.open(target.path())) {
            programs.follow(QEMU_IMG, arguments, output -> {
                report(output);
                space.check();
            });
            if (written != null) {
                written.force(true);
            }
        }
        if (!checked.equals(sourceVersion())) {
            throw new StorageException("the source was replaced or changed during the copy; try again");
        }
    }

    /** An upload can replace an image after its header was checked, and before QEMU opens it. */
    private Map<String, Object> sourceVersion() throws IOException {
        return source.owner().isEmpty() && Files.isRegularFile(source.path())
                ? Files.readAttributes(source.path(), "unix:ino,size,lastModifiedTime")
                : Map.of();
    }

    private void report(String output) {
        var progress = PROGRESS.matcher(output);
        if (progress.lookingAt() && Integer.parseInt(progress.group(1)) > percent) {
            percent = Integer.parseInt(progress.group(1));
            log.accept(source.id() + ": " + percent + "% of " + Math.ceilDiv(source.bytes(), 1 << 20) + " MiB");
        }
    }
}
