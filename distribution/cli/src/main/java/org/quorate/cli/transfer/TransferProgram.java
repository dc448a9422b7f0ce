package org.quorate.cli.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Commands;
import org.quorate.cli.options.HomeOption;
import org.quorate.cli.options.JsonOption;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.HomeLock;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.home.TreeImport;
import org.quorate.provisioning.home.TreeItem;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreException;
import org.quorate.tree.RuntimeState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate export} and {@code quorate import}. */
public abstract class TransferProgram implements Callable<Integer> {
    private static final String DATABASE = ".db";
    private static final Pattern HA_TRACES = Pattern.compile("ha/(owner|manager_status)|nodes/[^/]+/lrm_status");

    private final String command;

    @Mixin
    private JsonOption output = new JsonOption();

    @Option(
            names = "--home",
            paramLabel = "DIR",
            description = "Use the cluster file system of the node in this home directory. Default: $QUORATE_HOME.")
    private @Nullable Path homeDirectory;

    @Option(names = "--db", paramLabel = "FILE", description = "Use this config.db instead of a node.")
    private @Nullable Path database;

    @Parameters(paramLabel = "PATH", description = "A directory or a config.db file.")
    private Path path = Path.of("");

    record Summary(String text, Map<String, ?> members) {}

    private TransferProgram(String name) {
        command = "quorate " + name;
    }

    @Command(
            header = "Copy the cluster file system to a directory or a database file.",
            description =
                    "PATH must be new or an empty directory. If it ends with .db, a config.db is written. Give either --home or --db.")
    private static final class Export extends TransferProgram {
        Export() {
            super("export");
        }

        @Override
        Summary transfer() throws StartException, StoreException, IOException {
            return super.exported();
        }
    }

    @Command(
            header = "Copy a directory or a database file into the cluster file system.",
            description = "The node may be running or stopped. Give either --home or --db.")
    private static final class Import extends TransferProgram {
        Import() {
            super("import");
        }

        @Override
        Summary transfer() throws StartException, StoreException, IOException {
            return super.imported();
        }
    }

    /** Creates the command {@code export} or {@code import}. */
    public static TransferProgram of(String name) {
        return name.equals("export") ? new Export() : new Import();
    }

    /** Runs {@code export} or {@code import} and returns the exit code. */
    public static int run(String name, List<String> arguments) throws StartException {
        return Commands.run("quorate " + name, of(name), arguments);
    }

    /** Copies the files and returns a summary. */
    abstract Summary transfer() throws StartException, StoreException, IOException;

    @Override
    public Integer call() throws StartException {
        if (homeDirectory == null && database == null) {
            homeDirectory = HomeOption.fromEnvironment().orElse(null);
        }
        if ((homeDirectory == null) == (database == null)) {
            throw StartException.usage(
                    command + ": give --home DIR of a node or --db FILE, but not both; see '" + command + " --help'");
        }
        try {
            var summary = transfer();
            output.print(summary.text, summary.members);
            return 0;
        } catch (StoreException e) {
            throw StartException.environment(Objects.toString(e.getMessage()));
        } catch (IOException e) {
            throw StartException.environment(command + ": " + path + ": " + e + "; check permissions and free space");
        }
    }

    private Path file() {
        return homeDirectory != null ? homeDirectory.resolve("db/config.db") : Objects.requireNonNull(database);
    }

    private Summary exported() throws StartException, StoreException, IOException {
        boolean isDirectory = Files.isDirectory(path);
        if (Files.exists(path) && !(isDirectory && isEmpty(path))) {
            throw StartException.usage(
                    command + ": " + path + " already exists; give a new path or an empty directory");
        }
        var tree = Databases.read(file());
        if (!isDirectory && path.toString().endsWith(DATABASE)) {
            Databases.write(tree, path);
        } else {
            var problems = new ArrayList<String>();
            DirectoryTree.write(path, TreeItem.of(tree), problems);
            refuse(problems);
        }
        return new Summary(
                "exported " + (tree.entries() - 1) + " entries, version " + tree.version() + ", to " + path,
                Map.of("path", path.toString(), "entries", tree.entries() - 1, "version", tree.version()));
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    private Summary imported() throws StartException, StoreException, IOException {
        var problems = new ArrayList<String>();
        var items = withoutRuntimeState(
                Files.isDirectory(path) ? DirectoryTree.read(path, problems) : TreeItem.of(Databases.read(path)));
        var home = Optional.ofNullable(homeDirectory);
        if (home.isEmpty()) {
            return merged(file(), items, problems);
        }
        var directories = new HomeDirectories(home.get());
        directories.create();
        var lock = HomeLock.tryTake(directories);
        if (lock.isPresent()) {
            try (var _ = lock.get()) {
                return merged(file(), items, problems);
            }
        }
        var news = TreeImport.of(Databases.read(file()), items, problems).changedItems();
        refuse(problems);
        new RunningNode(home.get()).put(news);
        return summary(news, items);
    }

    /**
     * Drops locks, claims and other runtime state. A target that has never used HA does get the traces of the source's cluster, so that HA
     * stays suspended there while that cluster may be running the services.
     */
    private List<TreeItem> withoutRuntimeState(List<TreeItem> items) throws StoreException {
        boolean usesHa = Files.exists(file()) && Databases.read(file()).find("ha/manager_status") != null;
        var kept = items.stream()
                .filter(item -> !RuntimeState.contains(item.path())
                        || (!usesHa && HA_TRACES.matcher(item.path()).matches()))
                .toList();
        if (kept.size() < items.size()) {
            System.err.println("note: " + (items.size() - kept.size())
                    + " entries are runtime state, such as locks and HA claims, and are not imported");
        }
        return kept;
    }

    /** Validates the whole import before it creates or opens the database. */
    private Summary merged(Path file, List<TreeItem> items, List<String> problems)
            throws StartException, StoreException, IOException {
        TreeImport.of(Files.exists(file) ? Databases.read(file) : Tree.empty(), items, problems);
        refuse(problems);
        try (var _ = Databases.reserve(file);
                var store = TreeFile.open(file)) {
            var merge = TreeImport.of(Rows.load(store), items, problems);
            refuse(problems);
            store.commit(merge.changes(), Durability.POWER);
            return summary(merge.changedItems(), items);
        }
    }

    private static Summary summary(List<TreeItem> news, List<TreeItem> items) {
        return new Summary(
                "imported " + news.size() + " of " + items.size() + " entries; the others were already identical",
                Map.of("entries", items.size(), "changed", news.size()));
    }

    private void refuse(List<String> problems) throws StartException {
        if (!problems.isEmpty()) {
            var lines = new ArrayList<>(problems);
            lines.add(command + ": nothing was changed");
            throw new StartException(StartException.CONFIGURATION, lines);
        }
    }
}
