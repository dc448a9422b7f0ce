package org.quorate.storage.backup;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.quorate.input.IoErrors;
import org.quorate.pve.formats.Retention;
import org.quorate.storage.StorageException;
import org.quorate.storage.driver.ArchiveFile;

/**
 * Applies a retention to the archives in one directory.
 *
 * <p>An archive is removed only while a newer good one of its guest exists. This is checked again before each removal, so that the newest good archive
 * survives any number of concurrent runs, whatever their retentions.
 *
 * @param prefix turns a file name into the name for messages
 */
record Pruning(Path directory, String prefix, Retention retention, LocalDateTime now) {
    /** Removes archives. */
    interface Remover {
        /** Evaluates the condition and deletes the file, in a way that excludes a change of its protection. Returns whether it did. */
        boolean removeIf(String file, Condition condition) throws IOException, StorageException, InterruptedException;
    }

    /** Decides whether an archive is still to be removed. */
    interface Condition {
        boolean holds() throws IOException;
    }

    /** Returns the selected archives of Quorate, oldest first, by guest. A link is no archive, because it may lead to one that is removed. */
    Map<String, List<ArchiveName>> guests(Predicate<ArchiveName> selected) throws StorageException {
        var guests = new TreeMap<String, List<ArchiveName>>();
        try (var files = Files.newDirectoryStream(directory, "vzdump-*.qva")) {
            for (var file : files) {
                ArchiveName.parse(file.getFileName().toString())
                        .filter(name -> selected.test(name) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                        .ifPresent(name -> guests.computeIfAbsent(name.stem(), _ -> new ArrayList<>())
                                .add(name));
            }
        } catch (IOException | DirectoryIteratorException e) {
            throw new StorageException("cannot list " + directory + ": " + e.getMessage(), e);
        }
        guests.values().forEach(names -> names.sort(Comparator.comparing(ArchiveName::time)));
        return guests;
    }

    /** Returns the file names to remove among the archives of one guest, oldest first. */
    List<String> obsolete(List<ArchiveName> names) throws StorageException {
        if (retention.keepsAll()) {
            return List.of();
        }
        var archives = new ArrayList<Retention.Archive>();
        for (var name : names) {
            var file = file(name.file());
            try {
                archives.add(new Retention.Archive(name.file(), name.time(), file.isGood(), file.isProtected()));
            } catch (IOException e) {
                throw new StorageException(
                        "cannot read " + prefix + name.file() + ": " + IoErrors.describe(e) + "; no archive of guest "
                                + name.guest() + " is pruned until it can be read",
                        e);
            }
        }
        return retention.obsolete(archives, now).stream()
                .map(Retention.Archive::name)
                .toList();
    }

    /**
     * Prunes the selected guests. A failure does not prevent the other removals.
     *
     * @param spared the name of a file that stays in any case; may be empty
     */
    void run(Predicate<ArchiveName> selected, String spared, Remover remover, Consumer<String> log)
            throws StorageException, InterruptedException {
        var failures = new ArrayList<String>();
        Consumer<String> fail = log.andThen(failures::add);
        for (var names : guests(selected).values()) {
            try {
                for (var file : obsolete(names)) {
                    try {
                        if (!file.equals(spared) && remover.removeIf(file, () -> isSuperseded(file, names))) {
                            log.accept("removed " + prefix + file);
                        }
                    } catch (IOException | StorageException e) {
                        fail.accept("cannot remove " + prefix + file + ": " + e.getMessage());
                    }
                }
            } catch (StorageException e) {
                fail.accept(String.valueOf(e.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            throw new StorageException(failures.getFirst()
                    + (failures.size() > 1 ? "; the log has " + (failures.size() - 1) + " more failures" : ""));
        }
    }

    private boolean isSuperseded(String file, List<ArchiveName> oldestFirst) throws IOException {
        if (Files.notExists(directory.resolve(file)) || file(file).isProtected()) {
            return false;
        }
        for (var newer : oldestFirst.reversed()) {
            if (newer.file().equals(file)) {
                break;
            }
            if (file(newer.file()).isGood()) {
                return true;
            }
        }
        return false;
    }

    private ArchiveFile file(String name) {
        return new ArchiveFile(directory.resolve(name));
    }
}
