package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.JarChecks;
import org.quorate.plugins.local.jar.PluginJar;
import org.quorate.support.DurableFiles;

/** The JAR files of all sources. Each is copied and checked once per change. Confined to the manager's thread. */
final class JarStore {
    private static final Logger LOG = System.getLogger(JarStore.class.getName());

    /** One state of a file; the stamp changes when the file is written or replaced. */
    record StoredFile(Source source, Path path, String stamp) {}

    private final Path home;
    private final Path copies;
    private final LocalSettings settings;
    private final Map<StoredFile, Candidate> accepted = new HashMap<>();
    private final Map<StoredFile, String> refused = new HashMap<>();

    /** Files of the deploy directory that are tried before the JAR of {@code bundle:update}. */
    private final Set<Candidate> promoted = new HashSet<>();

    private final Comparator<Candidate> precedence = Comparator.<Candidate, Source>comparing(
                    candidate -> promoted.contains(candidate) ? Source.COMMAND : candidate.source())
            .thenComparing(candidate -> !promoted.contains(candidate))
            .thenComparing(candidate -> candidate.jar().version(), Comparator.reverseOrder())
            .thenComparing(candidate -> candidate.origin().path());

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
                if (isBundle(source, path)) {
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

    /** The last healthy copy of an exploded bundle has the name of its directory. */
    private static boolean isBundle(Source source, Path path) {
        var name = path.getFileName().toString();
        return !name.startsWith(".")
                && (source == Source.LAST_HEALTHY || name.matches("(?is).*\\.(jar|zip)") || ExplodedBundle.isOne(path));
    }

    private static Optional<StoredFile> stat(Source source, Path path) {
        try {
            var stamp = ExplodedBundle.isOne(path) ? ExplodedBundle.stamp(path) : stamp(path);
            return Optional.of(new StoredFile(source, path, stamp));
        } catch (IOException e) {
            // An unreadable file is refused when it is loaded, and must not keep the others from being listed.
            return e instanceof NoSuchFileException && !Files.exists(path)
                    ? Optional.empty()
                    : Optional.of(new StoredFile(source, path, e.toString()));
        }
    }

    static String stamp(Path path) throws IOException {
        var file = Files.readAttributes(path, BasicFileAttributes.class);
        return file.size() + " " + file.lastModifiedTime() + " " + file.fileKey();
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
        promoted.retainAll(accepted.values());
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
        boolean exploded = ExplodedBundle.isOne(file);
        if (!exploded && !Files.isRegularFile(file)) {
            throw new PluginException(
                    "it is neither a regular file nor a directory with META-INF/MANIFEST.MF; provide the bundle as a JAR file");
        }
        try {
            var copy = copies.resolve(UUID.randomUUID() + ".jar");
            return JarChecks.read(
                    exploded ? ExplodedBundle.pack(file, copy) : Files.copy(file, copy), settings.trustStore());
        } catch (IOException e) {
            throw new PluginException("the file cannot be copied to " + copies + " (" + e
                    + "); check its permissions and the free disk space");
        }
    }

    /** Stores a JAR durably, in place of the source's JAR of the same name. */
    void save(Source source, PluginJar jar) throws IOException {
        save(source, jar.name() + ".jar", jar);
        if (source == Source.COMMAND) {
            demote(jar.name());
        }
    }

    /** Lets a new file of the deploy directory precede a JAR of {@code bundle:update} with the same or a lower version. */
    void promote(Candidate deployed) {
        if (accepted.values().stream()
                .anyMatch(other -> other.source() == Source.COMMAND
                        && other.name().equals(deployed.name())
                        && other.jar().version().compareTo(deployed.jar().version()) <= 0)) {
            promoted.add(deployed);
        }
    }

    List<Candidate> promoted() {
        return List.copyOf(promoted);
    }

    private void demote(String name) {
        promoted.removeIf(candidate -> candidate.name().equals(name));
    }

    /** Records that the content of a file in the deploy directory is healthy. */
    void saveHealthy(Candidate deployed) throws IOException {
        if (!isHealthy(deployed)) {
            save(Source.LAST_HEALTHY, deployed.origin().path().getFileName().toString(), deployed.jar());
        }
    }

    /** Returns whether the content of a file in the deploy directory has been recorded as healthy. */
    boolean isHealthy(Candidate deployed) {
        var fileName = deployed.origin().path().getFileName();
        return accepted.values().stream()
                .anyMatch(copy -> copy.source() == Source.LAST_HEALTHY
                        && copy.origin().path().endsWith(fileName)
                        && copy.jar().sha256().equals(deployed.jar().sha256()));
    }

    private void save(Source source, String fileName, PluginJar jar) throws IOException {
        var path = source.directory(home).resolve(fileName);
        DurableFiles.write(path, out -> Files.copy(jar.file(), out));
        forget(path);
        stat(source, path).ifPresent(file -> accepted.put(file, new Candidate(file, jar)));
    }

    /** Deletes the source's JAR of a name, and returns whether there was one. */
    boolean delete(Source source, String name) throws IOException {
        for (var file : list(source)) {
            if (file.path().getFileName().toString().equals(name + ".jar")) {
                DurableFiles.delete(file.path());
                forget(file.path());
                if (source == Source.COMMAND) {
                    demote(name);
                }
                return true;
            }
        }
        return false;
    }

    private void forget(Path path) {
        accepted.keySet().removeIf(file -> file.path().equals(path));
        refused.keySet().removeIf(file -> file.path().equals(path));
    }

    void deleteUnusedCopies() throws IOException {
        var used = accepted.values().stream()
                .flatMap(candidate -> candidate.jar().files())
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
        for (var candidate : accepted.values().stream().sorted(precedence).toList()) {
            if (digests.add(candidate.jar().sha256())) {
                byName.computeIfAbsent(candidate.name(), _ -> new ArrayList<>()).add(candidate);
            }
        }
        return byName;
    }

    /** Returns all candidates for one name, in order of precedence. */
    List<Candidate> all(String name) {
        return accepted.values().stream()
                .filter(candidate -> candidate.name().equals(name))
                .sorted(precedence)
                .toList();
    }

    /** Returns the files that failed the checks, with the reasons. */
    Map<StoredFile, String> refused() {
        return Map.copyOf(refused);
    }
}
