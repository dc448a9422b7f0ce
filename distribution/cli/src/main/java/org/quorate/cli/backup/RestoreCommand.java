package org.quorate.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.options.JsonOption;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.input.IoErrors;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.HomeLock;
import org.quorate.launcher.HomeReplacement;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate restore}. */
@Command(
        header = "Restore a stopped node from a backup.",
        description =
                "The whole archive is verified first. The replaced files are kept in the directory backup of the home."
                        + " By default, the node then rejoins its cluster and takes the cluster's newer data.")
public final class RestoreCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorate restore";

    @Mixin
    private NodeLocation location = new NodeLocation();

    @Mixin
    private JsonOption output = new JsonOption();

    @Option(names = "--verify", description = "Only verify the archive. The node may be running.")
    private boolean verifyOnly;

    @Option(
            names = "--cluster",
            description =
                    "Take the whole cluster back to the backup. Stop all nodes first, and restore each with this option.")
    private boolean wholeCluster;

    @Option(
            names = "--shared",
            description =
                    "Restore only what all nodes share, from the backup of any node. This node keeps its settings, host key"
                            + " and local plugins.")
    private boolean sharedOnly;

    @Option(
            names = "--force",
            description = "Proceed even if the backup is of another cluster or node, or services may be running.")
    private boolean force;

    @Parameters(paramLabel = "FILE", description = "An archive of quorate backup.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws StartException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw StartException.usage(
                    PROGRAM + ": " + file + " is not a readable file; give an archive of 'quorate backup'");
        }
        try {
            if (verifyOnly) {
                verify();
            } else {
                restore(location.home(PROGRAM));
            }
            return 0;
        } catch (BadArchiveException e) {
            throw StartException.usage(PROGRAM + ": " + file + " " + e.getMessage() + "; nothing was changed");
        } catch (IOException e) {
            boolean unfinished = !verifyOnly && new HomeReplacement(location.home(PROGRAM)).isUnfinished();
            throw StartException.environment(
                    PROGRAM + ": " + IoErrors.withPath(e) + "; check permissions and free space, and try again; "
                            + (unfinished ? "the node cannot start until then" : "nothing was changed"));
        }
    }

    private void verify() throws IOException, BadArchiveException {
        var directory = Files.createTempDirectory("quorate-verify-");
        try {
            extract(directory);
        } finally {
            FileTrees.delete(directory);
        }
    }

    /** Returns the verified cluster file system. */
    private Tree extract(Path directory) throws IOException, BadArchiveException {
        var manifest = ArchiveReader.extract(file, directory);
        try {
            var tree = Databases.read(directory.resolve("db/config.db"));
            var summary = file + " is intact: host " + manifest.host() + ", " + manifest.created() + ", version "
                    + tree.version() + " of the cluster file system (" + (tree.entries() - 1) + " entries)";
            if (verifyOnly) {
                output.print(
                        summary,
                        Map.of(
                                "host",
                                manifest.host(),
                                "created",
                                String.valueOf(manifest.created()),
                                "version",
                                tree.version(),
                                "entries",
                                tree.entries() - 1));
            } else {
                output.printText(summary);
            }
            manifest.notes().forEach(note -> System.err.println("warning: " + note));
            return tree;
        } catch (StoreException e) {
            throw BadArchiveException.damaged(
                    String.valueOf(e.getMessage()).split(";", 2)[0].replace(directory + "/", ""));
        }
    }

    private void restore(Path home) throws StartException, IOException, BadArchiveException {
        NodeLocation.checkOwner(PROGRAM, home);
        var directories = new HomeDirectories(home);
        directories.create();
        var replacement = new HomeReplacement(home);
        try (var _ = HomeLock.tryTake(directories)
                        .orElseThrow(() -> StartException.environment(PROGRAM + ": the node in " + home
                                + " is running; stop it first, for example with 'systemctl stop quorate'"));
                var _ = Databases.reserve(home.resolve("db/config.db"))) {
            try {
                var staged = replacement.begin();
                var tree = extract(staged);
                var plan = new RestorePlan(home, staged);
                var mismatch = plan.mismatch(sharedOnly);
                if (mismatch.isPresent() && !force) {
                    throw StartException.usage(PROGRAM + ": " + mismatch.get());
                }
                var obstacles = wholeCluster && !force ? RunningServices.obstacles(home, tree) : List.<String>of();
                if (!obstacles.isEmpty()) {
                    throw StartException.environment(PROGRAM + ": " + String.join("; ", obstacles)
                            + "; the restored cluster could start them a second time. Verify that they are stopped, and use --force;"
                            + " nothing was changed");
                }
                plan.prepare(tree, wholeCluster, sharedOnly);
                var replaced = replacement.commit().toString();
                output.print(
                        "restored " + home + "; the replaced files are in " + replaced,
                        Map.of(
                                "home",
                                home.toString(),
                                "replaced",
                                replaced,
                                "version",
                                tree.version(),
                                "notes",
                                plan.notes()));
                plan.notes().forEach(output::printText);
                if (wholeCluster) {
                    output.printText("restore all other nodes with --cluster before you start any of them");
                }
            } finally {
                replacement.discard();
            }
        }
    }
}
