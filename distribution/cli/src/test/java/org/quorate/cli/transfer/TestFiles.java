package org.quorate.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.quorate.cli.Main;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;

/** Creates and reads homes, databases and archives for tests. */
public final class TestFiles {
    private TestFiles() {}

    /** Runs {@code quorate} in this process. */
    public static void quorate(Object... arguments) throws StartException {
        int code = Main.run(Arrays.stream(arguments).map(Object::toString).toList());
        if (code != 0) {
            throw new AssertionError(List.of(arguments) + " exited with " + code);
        }
    }

    public static Path write(Path file, String text) throws IOException {
        Files.createDirectories(FileTrees.parent(file));
        return Files.writeString(file, text);
    }

    /** Adds files to a database, which is created if needed. */
    public static void store(Path database, Map<String, String> files) throws IOException, StartException {
        var source = Files.createTempDirectory("quorate-test");
        try {
            for (var file : files.entrySet()) {
                write(source.resolve(file.getKey()), file.getValue());
            }
            Files.createDirectories(FileTrees.parent(database));
            quorate("import", "--db", database, source);
        } finally {
            FileTrees.delete(source);
        }
    }

    public static String stored(Path database, String path) throws StoreException {
        return new String(
                Objects.requireNonNull(Databases.read(database).find(path)).content(), UTF_8);
    }

    /** Returns the contents of all files below a directory. */
    public static Map<String, String> contents(Path directory) throws IOException {
        var contents = new TreeMap<String, String>();
        try (var files = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                contents.put(directory.relativize(file).toString(), Files.readString(file, ISO_8859_1));
            }
        }
        return contents;
    }

    /** Returns the files of an archive in their order. */
    public static Map<String, String> unpack(Path archive) throws IOException {
        var contents = new LinkedHashMap<String, String>();
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (!entry.isDirectory()) {
                    contents.put(entry.getName(), new String(tar.readAllBytes(), ISO_8859_1));
                }
            }
        }
        return contents;
    }

    public static String configuration(String cluster, int version) {
        return """
                totem {
                  version: 2
                  cluster_name: %s
                  config_version: %d
                  secauth: on
                }
                nodelist {
                  node {
                    name: n1
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                  }
                }
                quorum {
                  provider: corosync_votequorum
                }
                """.formatted(cluster, version);
    }
}
