package org.quorate.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.quorate.cli.archive.TarWriter;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.options.JsonOption;
import org.quorate.input.IoErrors;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeReplacement;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate backup}. */
@Command(
        header = "Save everything that a node needs in one archive.",
        description =
                "The node may be running or stopped. The archive is a tar.gz file with the cluster file system, its history,"
                        + " the configuration, the keys and the plugins. It contains secrets and is not encrypted.")
public final class BackupCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorate backup";

    /** While one of these exists, the home mixes the files from before and after a join or leave. */
    private static final List<String> TRANSITIONS =
            List.of("etc/joining", "etc/joined", "etc/returning", "etc/leaving", "etc/left");

    @Mixin
    private NodeLocation location = new NodeLocation();

    @Mixin
    private JsonOption output = new JsonOption();

    @Parameters(paramLabel = "FILE", description = "The archive to create.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws StartException {
        var home = location.home(PROGRAM);
        TarWriter.checkTarget(PROGRAM, file);
        try {
            check(home);
            var work = Files.createTempDirectory(FileTrees.parent(file), ".quorate-backup-");
            try {
                write(home, work.resolve("home"));
            } finally {
                FileTrees.delete(work);
            }
            return 0;
        } catch (StoreException e) {
            throw StartException.environment(PROGRAM + ": " + e.getMessage());
        } catch (IOException e) {
            throw StartException.environment(PROGRAM + ": " + file + " was not written: " + IoErrors.withPath(e)
                    + "; check permissions and free space, and try again");
        }
    }

    private void check(Path home) throws StartException, IOException {
        if (Files.notExists(home.resolve("db/config.db"))) {
            throw StartException.usage(
                    PROGRAM + ": " + home + " has no db/config.db; set --home to the home directory of a node");
        }
        if (new HomeReplacement(home).isUnfinished()
                || TRANSITIONS.stream().map(home::resolve).anyMatch(Files::exists)) {
            throw StartException.environment(PROGRAM + ": " + home
                    + " has an unfinished join, leave or restore; start the node to complete it, and try again");
        }
        for (var name : Snapshot.DIRECTORIES) {
            var directory = home.resolve(name);
            if (Files.exists(directory) && FileTrees.parent(file).toRealPath().startsWith(directory.toRealPath())) {
                throw StartException.usage(PROGRAM + ": " + file + " is inside " + directory
                        + ", which is being saved; choose another directory");
            }
        }
    }

    private void write(Path home, Path copy) throws IOException, StoreException {
        var snapshot = new Snapshot(home, copy);
        var tree = snapshot.take();
        List<Path> paths;
        try (Stream<Path> all = Files.walk(copy)) {
            paths = all.skip(1).sorted().toList();
        }
        var contents = new TreeMap<String, Manifest.Content>();
        for (var path : paths) {
            if (Files.isRegularFile(path)) {
                contents.put(copy.relativize(path).toString(), Manifest.Content.of(path));
            }
        }
        var created = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        try (var tar = new TarWriter(file)) {
            tar.add(Manifest.NAME, new Manifest(created, NodeLocation.hostName(), snapshot.notes(), contents).toJson());
            for (var path : paths) {
                tar.add(copy.relativize(path).toString(), path);
            }
            tar.commit();
        }
        snapshot.notes().forEach(note -> System.err.println("warning: " + note));
        output.print(
                "saved " + contents.size() + " files, with version " + tree.version() + " of the cluster file system ("
                        + (tree.entries() - 1) + " entries), to " + file,
                Map.of(
                        "file",
                        file.toString(),
                        "files",
                        contents.size(),
                        "version",
                        tree.version(),
                        "entries",
                        tree.entries() - 1));
    }
}
