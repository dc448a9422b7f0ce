package org.quorate.plugins.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.plugin.PluginException;
import org.quorate.plugin.Plugins;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.support.DurableFiles;
import org.quorate.support.Sha256;

/** Keeps verified JARs on this node's disk, named by digest. Thread safe. */
final class JarStore {
    private static final String JAR = ".jar";
    private static final String PARTIAL = ".part";

    private final Path directory;
    private final Set<String> digests = ConcurrentHashMap.newKeySet();

    /** Opens the directory, and deletes the remains of interrupted transfers. */
    JarStore(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                var name = file.getFileName().toString();
                if (name.endsWith(PARTIAL)) {
                    Files.deleteIfExists(file);
                } else if (name.endsWith(JAR) && Artifact.isDigest(name.replace(JAR, ""))) {
                    digests.add(name.replace(JAR, ""));
                }
            }
        }
    }

    Set<String> digests() {
        return Set.copyOf(digests);
    }

    boolean has(String sha256) {
        return digests.contains(sha256);
    }

    Path path(String sha256) {
        return directory.resolve(sha256 + JAR);
    }

    /** Creates an empty file that the caller must {@linkplain #add add} or delete. */
    Path createPartial() throws IOException {
        return Files.createTempFile(directory, "upload-", PARTIAL);
    }

    /** Copies a stream to a file, and stops reading as soon as it exceeds the maximum size. */
    static void receive(InputStream in, Path file) throws IOException, PluginException {
        try (var out = Files.newOutputStream(file)) {
            var buffer = new byte[64 * 1024];
            long total = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                total += count;
                if (total > Plugins.MAX_JAR_BYTES) {
                    throw new PluginException("the JAR is larger than the maximum of " + (Plugins.MAX_JAR_BYTES >> 20)
                            + " MiB; nothing was changed");
                }
                out.write(buffer, 0, count);
            }
        }
    }

    /** Moves a complete file into the store, if it has the digest. */
    void add(Path partial, String sha256) throws IOException {
        requireDigest(partial, sha256);
        DurableFiles.sync(partial);
        synchronized (this) {
            DurableFiles.move(partial, path(sha256));
            digests.add(sha256);
        }
    }

    /** Returns the path of a JAR after verifying it again. A damaged JAR is deleted, so that the node fetches it again. */
    Path verified(String sha256) throws IOException {
        try {
            requireDigest(path(sha256), sha256);
            return path(sha256);
        } catch (IOException e) {
            delete(sha256);
            throw e;
        }
    }

    synchronized void delete(String sha256) throws IOException {
        digests.remove(sha256);
        Files.deleteIfExists(path(sha256));
    }

    private static void requireDigest(Path file, String sha256) throws IOException {
        if (!Sha256.hex(file).equals(sha256)) {
            throw new IOException(file + " does not have the SHA-256 digest " + sha256);
        }
    }
}
