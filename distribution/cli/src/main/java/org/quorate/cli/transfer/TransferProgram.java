package org.quorate.cli.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.HomeFolders;
import org.quorate.launcher.HomeLock;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.home.TreeImport;
import org.quorate.provisioning.home.TreeItem;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;

/** {@code quorate export} and {@code quorate import}, each with {@code (--home DIR | --db FILE) PATH}. */
public final class TransferProgram {
    private static final String HOME = "--home";
    private static final String FILE = "--db";
    private static final String DATABASE = ".db";

    private final String command;
    private final Arguments arguments;
    private final Path path;

    private TransferProgram(String command, List<String> words) throws StartException {
        this.command = "quorate " + command;
        arguments = Arguments.parse(this.command, words, Set.of(HOME, FILE), Set.of());
        if (arguments.value(HOME).isPresent() == arguments.value(FILE).isPresent()
                || arguments.rest().size() != 1) {
            throw StartException.usage(this.command + ": give --home DIR of a node or --db FILE, and one folder or file"
                    + DATABASE + "; see 'quorate help'");
        }
        path = Path.of(arguments.rest().getFirst()).toAbsolutePath().normalize();
    }

    /**
     * Does it.
     *
     * @param command {@code export} or {@code import}
     * @return exit code
     */
    public static int run(String command, List<String> words) throws StartException {
        var program = new TransferProgram(command, words);
        try {
            System.out.println(command.equals("export") ? program.exported() : program.imported());
            return 0;
        } catch (StoreException e) {
            throw StartException.environment(Objects.toString(e.getMessage()));
        } catch (IOException e) {
            throw StartException.environment(
                    program.command + ": " + program.path + ": " + e + "; check rights and space");
        }
    }

    private Path file() throws StartException {
        var home = arguments.path(HOME);
        return home.isPresent() ? home.get().resolve("db/config.db") : arguments.requiredPath(FILE);
    }

    private static Tree read(Path file) throws StoreException {
        return Rows.tree(TreeFile.read(file), file.toString());
    }

    private String exported() throws StartException, StoreException, IOException {
        boolean isFolder = Files.isDirectory(path);
        if (Files.exists(path) && !(isFolder && isEmpty(path))) {
            throw StartException.usage(
                    command + ": " + path + " is there already; name one that is not, or an empty folder");
        }
        var tree = read(file());
        if (!isFolder && path.toString().endsWith(DATABASE)) {
            writeFile(tree);
        } else {
            var problems = new ArrayList<String>();
            Folder.write(path, TreeItem.of(tree), problems);
            refuse(problems);
        }
        return "exported " + (tree.entries() - 1) + " entries, version " + tree.version() + ", to " + path;
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    /** The same rows, which a node or a pmxcfs can go on with. */
    private void writeFile(Tree tree) throws StoreException, IOException {
        var rows = new ArrayList<StoreChange>();
        rows.add(new StoreChange.Put(Rows.version(tree)));
        tree.inodes().forEach(entry -> rows.add(new StoreChange.Put(Rows.of(entry))));
        var unfinished = path.resolveSibling("." + path.getFileName() + ".unfinished");
        try {
            try (var file = TreeFile.open(unfinished)) {
                file.commit(rows, Durability.POWER);
            }
            Files.move(unfinished, path);
        } finally {
            Files.deleteIfExists(unfinished);
            Files.deleteIfExists(unfinished.resolveSibling(unfinished.getFileName() + ".lock"));
        }
    }

    private String imported() throws StartException, StoreException, IOException {
        var problems = new ArrayList<String>();
        var items = Files.isDirectory(path) ? Folder.read(path, problems) : TreeItem.of(read(path));
        var home = arguments.path(HOME);
        if (home.isEmpty()) {
            return merged(file(), items, problems);
        }
        var folders = new HomeFolders(home.get());
        folders.create();
        var lock = HomeLock.tryTake(folders);
        if (lock.isPresent()) {
            try (var _ = lock.get()) {
                return merged(file(), items, problems);
            }
        }
        var news = TreeImport.of(read(file()), items, problems).changedItems();
        refuse(problems);
        new RunningNode(home.get()).put(news);
        return told(news, items);
    }

    /** Nothing is made or opened for writing before all of it is known to be possible. */
    private String merged(Path file, List<TreeItem> items, List<String> problems)
            throws StartException, StoreException {
        TreeImport.of(Files.exists(file) ? read(file) : Tree.empty(), items, problems);
        refuse(problems);
        try (var store = TreeFile.open(file)) {
            var merge = TreeImport.of(Rows.load(store), items, problems);
            refuse(problems);
            store.commit(merge.changes(), Durability.POWER);
            return told(merge.changedItems(), items);
        }
    }

    private static String told(List<TreeItem> news, List<TreeItem> items) {
        return "imported " + news.size() + " of " + items.size() + " entries; the others were there as they are";
    }

    private void refuse(List<String> problems) throws StartException {
        if (!problems.isEmpty()) {
            var lines = new ArrayList<>(problems);
            lines.add(command + ": nothing was changed");
            throw new StartException(StartException.CONFIGURATION, lines);
        }
    }
}
