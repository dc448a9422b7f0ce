package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.JarChecks;
import org.quorate.plugins.local.jar.PluginJar;

/** The JAR files of all sources. Each is copied and checked once per change. Confined to the manager's thread. */
final class JarStore {
    private static final Logger LOG = System.getLogger(JarStore.class.getName());
    private static final Comparator<Candidate> PRECEDENCE = Comparator.comparing(Candidate::source)
            .thenComparing(candidate -> candidate.jar().version(), Comparator.reverseOrder())
            .thenComparing(candidate -> candidate.origin().path());

    /** One state of a file; the stamp changes when the file is written or replaced. */
    record StoredFile(Source source, Path path, String stamp) {}

    private final Path home;
    private final Path copies;
    private final LocalSettings settings;
    private final Map<StoredFile, Candidate> accepted = new HashMap<>();
    private final Map<StoredFile, String> refused = new HashMap<>();

    /** Keeps the private copies in {@code copies}, which it empties. */
    JarStore(Path home, Path copies, LocalSettings settings) throws IOException {
        this.home = home;
        this.copies = Files.createDirectories(copies);
        this.settings = settings;
        deleteUnusedCopies();
    }

    /** Lists the files of a source as they are now. */
    Set<StoredFile> list(Source source) throws IOException {
        var files = new HashSet<StoredFile>();
        try (var paths = Files.newDirectoryStream(source.directory(home))) {
            for (var path : paths) {
                if (isBundle(path)) {
                    stat(source, path).ifPresent(files::add);
                }
            }
        } catch (NoSuchFileException _) {
            return Set.of();
        } catch (DirectoryIteratorException e) {
            throw new IOException(e);
        }
        return files;
    }

    private static boolean isBundle(Path path) {
        var name = path.getFileName().toString();
        return !name.startsWith(".")
                && (name.toLowerCase(Locale.ROOT).endsWith(".jar")
                        || Files.exists(path.resolve(JarFile.MANIFEST_NAME)));
    }

    private static Optional<StoredFile> stat(Source source, Path path) throws IOException {
        try {
            var file = Files.readAttributes(path, BasicFileAttributes.class);
            return Optional.of(
                    new StoredFile(source, path, file.size() + " " + file.lastModifiedTime() + " " + file.fileKey()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /** Loads the stored JARs and these files of the deploy directory. Returns the new candidates. */
    List<Candidate> load(Set<StoredFile> deployed) throws IOException {
        var files = new HashSet<>(deployed);
        files.addAll(list(Source.CLUSTER));
        files.addAll(list(Source.COMMAND));
        for (var copy : list(Source.LAST_HEALTHY)) {
            if (deployed.stream()
                    .anyMatch(file -> file.path().endsWith(copy.path().getFileName()))) {
                files.add(copy);
            } else {
                Files.delete(copy.path());
            }
        }
        accepted.keySet().retainAll(files);
        refused.keySet().retainAll(files);
        var added = new ArrayList<Candidate>();
        for (var file : files) {
            if (!accepted.containsKey(file) && !refused.containsKey(file)) {
                load(file).ifPresent(added::add);
            }
        }
        return added;
    }

    private Optional<Candidate> load(StoredFile file) {
        try {
            var candidate = new Candidate(file, copyAndCheck(file.path()));
            accepted.put(file, candidate);
            return Optional.of(candidate);
        } catch (PluginException e) {
            refused.put(file, String.valueOf(e.getMessage()));
            if (file.source() != Source.LAST_HEALTHY) {
                LOG.log(Level.ERROR, "{0} was refused: {1}", file.path(), e.getMessage());
            }
            return Optional.empty();
        }
    }

    /** Checks a private copy of a file. The copy exists until {@link #deleteUnusedCopies}, unless it is saved. */
    PluginJar copyAndCheck(Path file) throws PluginException {
        if (!settings.error().isEmpty()) {
            throw new PluginException(settings.error());
        }
        if (!Files.isRegularFile(file)) {
            throw new PluginException("it is not a regular file; provide the bundle as a JAR file");
        }
        try {
            return JarChecks.read(Files.copy(file, copies.resolve(UUID.randomUUID() + ".jar")), settings.trustStore());
        } catch (IOException e) {
            throw new PluginException("the file cannot be copied to " + copies + " (" + e
                    + "); check its permissions and the free disk space");
        }
    }

    /** Stores a JAR durably, in place of the source's JAR of the same name. */
    void save(Source source, PluginJar jar) throws IOException {
        save(source, jar.name() + ".jar", jar);
    }

    /** Records that the content of a file in the deploy directory is healthy. */
    void saveHealthy(Candidate deployed) throws IOException {
        var fileName = deployed.origin().path().getFileName();
        boolean saved = accepted.values().stream()
                .anyMatch(copy -> copy.source() == Source.LAST_HEALTHY
                        && copy.origin().path().endsWith(fileName)
                        && copy.jar().sha256().equals(deployed.jar().sha256()));
        if (!saved) {
            save(Source.LAST_HEALTHY, fileName.toString(), deployed.jar());
        }
    }

    private void save(Source source, String fileName, PluginJar jar) throws IOException {
        var directory = Files.createDirectories(source.directory(home));
        var partial = Files.copy(jar.file(), directory.resolve(".partial"), StandardCopyOption.REPLACE_EXISTING);
        fsync(partial);
        var path = Files.move(partial, directory.resolve(fileName), StandardCopyOption.ATOMIC_MOVE);
        fsync(directory);
        forget(path);
        stat(source, path).ifPresent(file -> accepted.put(file, new Candidate(file, jar)));
    }

    /** Deletes the source's JAR of a name, and returns whether there was one. */
    boolean delete(Source source, String name) throws IOException {
        for (var file : list(source)) {
            if (file.path().getFileName().toString().equals(name + ".jar")) {
                Files.delete(file.path());
                fsync(source.directory(home));
                forget(file.path());
                return true;
            }
        }
        return false;
    }

    private void forget(Path path) {
        accepted.keySet().removeIf(file -> file.path().equals(path));
        refused.keySet().removeIf(file -> file.path().equals(path));
    }

    private static void fsync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    void deleteUnusedCopies() throws IOException {
        var used = accepted.values().stream()
                .map(candidate -> candidate.jar().file())
                .collect(Collectors.toSet());
        try (var files = Files.newDirectoryStream(copies, file -> !used.contains(file))) {
            for (var file : files) {
                Files.delete(file);
            }
        }
    }

    /** Returns the candidates for each symbolic name, in order of precedence and without a second one of the same content. */
    Map<String, List<Candidate>> candidates() {
        var digests = new HashSet<String>();
        var byName = new TreeMap<String, List<Candidate>>();
        for (var candidate : accepted.values().stream().sorted(PRECEDENCE).toList()) {
            if (digests.add(candidate.jar().sha256())) {
                byName.computeIfAbsent(candidate.name(), _ -> new ArrayList<>()).add(candidate);
            }
        }
        return byName;
    }

    /** Returns the files that failed the checks, with the reasons. */
    Map<StoredFile, String> refused() {
        return Map.copyOf(refused);
    }
}
