package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.quorate.support.DurableFiles;

/**
 * Replaces top-level directories of a home, all or none, and keeps their previous contents. The caller holds the {@link HomeLock}.
 *
 * <p>{@code etc} can be a link to another file system, so one rename is not enough. The directory {@code backup/replacing} is a
 * journal with complete copies of the {@code old} and {@code new} contents. While it exists, the home is given the new contents or, if
 * they are gone, the old ones. A starting node does that before it reads anything else.
 */
public record HomeReplacement(Path home) {
    private static final String OLD = "old";
    private static final String NEW = "new";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Returns the current time for the name of a file. */
    public static String stamp() {
        return STAMP.format(Instant.now());
    }

    private Path draft() {
        return home.resolve("backup/replacing.draft");
    }

    private Path journal() {
        return home.resolve("backup/replacing");
    }

    /** Returns whether a replacement was interrupted, so that the home may mix old and new files. */
    public boolean isUnfinished() {
        return Files.exists(journal());
    }

    /** Returns an empty directory. Each directory that the caller creates in it will replace the home's directory of that name. */
    public Path begin() throws IOException {
        if (isUnfinished()) {
            finish();
        }
        discard();
        return FileTrees.createPrivate(draft().resolve(NEW));
    }

    /** Deletes what was prepared and not committed. */
    public void discard() throws IOException {
        FileTrees.delete(draft());
    }

    /**
     * Installs what was prepared since {@link #begin}.
     *
     * @return the directory that keeps the previous contents
     * @throws IOException after which the home has its previous contents, unless it {@link #isUnfinished}
     */
    public Path commit() throws IOException {
        var old = FileTrees.createPrivate(draft().resolve(OLD));
        for (var directory : FileTrees.children(draft().resolve(NEW))) {
            FileTrees.mirror(home.resolve(directory.getFileName()), old.resolve(directory.getFileName()));
        }
        DurableFiles.publish(draft(), journal());
        try {
            install(NEW);
        } catch (IOException e) {
            DurableFiles.move(journal().resolve(NEW), journal().resolve("rejected"));
            finish();
            throw e;
        }
        return close();
    }

    /** Completes an interrupted replacement, if there is one. Takes the home's lock for that. */
    void recover() throws StartException {
        if (!isUnfinished()) {
            return;
        }
        var directories = new HomeDirectories(home);
        directories.create();
        try (var _ = HomeLock.take(directories)) {
            finish();
        } catch (IOException e) {
            throw StartException.environment(journal() + ": an interrupted restore cannot be completed ("
                    + e.getMessage() + "); check free space and permissions, and start the node again");
        }
    }

    private void finish() throws IOException {
        install(Files.exists(journal().resolve(NEW)) ? NEW : OLD);
        close();
    }

    private void install(String contents) throws IOException {
        for (var directory : FileTrees.children(journal().resolve(contents))) {
            FileTrees.mirror(directory, home.resolve(directory.getFileName()));
        }
    }

    private Path close() throws IOException {
        var kept = home.resolve("backup/replaced-" + stamp());
        if (Files.exists(journal().resolve(OLD))) {
            DurableFiles.move(journal().resolve(OLD), kept);
        }
        DurableFiles.move(journal(), draft());
        discard();
        return kept;
    }
}
