package org.quorate.provisioning.home;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.support.DurableFiles;

/** What a node keeps of the cluster file system when it leaves its cluster. */
public final class StandaloneTree {
    /** Files and directories that belong to the old cluster; all that is below a directory goes with it. */
    private static final Pattern OF_THE_CLUSTER = Pattern.compile(
            String.join(
                    "|",
                    "corosync\\.conf(\\.[^/]*)?",
                    "(ha|priv/fence|priv/qdevice|priv/merge-conflicts)(/.*)?",
                    "priv/lock/.*",
                    "replication\\.cfg",
                    "priv/join-tokens",
                    "pve-root-ca\\.pem|priv/pve-root-ca\\.(key|srl)",
                    "authkey\\.pub(\\.old)?|priv/authkey\\.key|pve-www\\.key",
                    "nodes/[^/]+/(lrm_status|pve-ssl\\.(key|pem))"),
            Pattern.DOTALL);

    /** Files of the node that the cluster deletes when it removes the node. */
    private static final List<String> OWN_FILES =
            List.of("pveproxy-ssl.key", "pveproxy-ssl.pem", "pveproxy-ssl.last.key", "ssh_known_hosts");

    private static final String AUTHORIZED_KEYS = "priv/authorized_keys";

    private StandaloneTree() {}

    /** Writes an exact copy of a cluster file system to a new database. The file appears completely or not at all. */
    public static void copy(Tree tree, Path target) throws IOException, StoreException {
        var rows = new ArrayList<StoreChange>();
        rows.add(new StoreChange.Put(Rows.version(tree)));
        tree.inodes().forEach(entry -> rows.add(new StoreChange.Put(Rows.of(entry))));
        write(rows, target);
    }

    /**
     * Writes the database of the standalone node, as {@link #copy} does. It is built from scratch, so it has no version or deleted content of
     * the old cluster.
     *
     * @param last the node's last copy of the cluster file system
     * @param backup a database with its copy from before the removal; need not exist
     */
    public static void create(Tree last, Path backup, String node, Path target) throws IOException, StoreException {
        var before = Files.exists(backup) ? Rows.tree(TreeFile.read(backup), backup.toString()) : last;
        var problems = new ArrayList<String>();
        var merge = TreeImport.of(Tree.empty(), kept(last, before, node), problems);
        if (!problems.isEmpty()) {
            throw new IOException(String.join("; ", problems));
        }
        write(merge.changes(), target);
    }

    private static List<TreeItem> kept(Tree last, Tree before, String node) {
        var own = "nodes/" + node;
        var items = new LinkedHashMap<String, TreeItem>();
        TreeItem.of(last).stream()
                .filter(item -> isKept(item.path(), own))
                .forEach(item -> items.put(item.path(), item));
        TreeItem.of(before).stream()
                .filter(item -> isKept(item.path(), own) && isRestored(item, own))
                .forEach(item -> items.putIfAbsent(item.path(), item));
        var keys = before.find(AUTHORIZED_KEYS);
        if (keys != null && !keys.isDirectory()) {
            items.computeIfPresent(
                    AUTHORIZED_KEYS,
                    (path, item) -> item.content() == null
                            ? item
                            : new TreeItem(
                                    path,
                                    item.mtimeSeconds(),
                                    authorizedKeys(item.content(), keys.content(), node, otherNodes(before, node))));
        }
        return List.copyOf(items.values());
    }

    private static boolean isKept(String path, String own) {
        boolean ofOtherNode = path.startsWith("nodes/") && !path.equals(own) && !path.startsWith(own + "/");
        return !ofOtherNode && !OF_THE_CLUSTER.matcher(path).matches();
    }

    private static boolean isRestored(TreeItem item, String own) {
        return item.isDirectory()
                ? (item.path() + "/").startsWith(own + "/") || item.path().equals("nodes")
                : OWN_FILES.stream().anyMatch(name -> item.path().equals(own + "/" + name));
    }

    /** Each node of the cluster has a directory. */
    private static List<String> otherNodes(Tree tree, String node) {
        var nodes = tree.find("nodes");
        return nodes == null
                ? List.of()
                : tree.children(nodes.inode()).stream()
                        .map(Entry::name)
                        .filter(name -> !name.equals(node))
                        .toList();
    }

    /** Drops the keys of the other nodes, and restores those of this node, which the cluster has deleted. */
    private static byte[] authorizedKeys(byte[] last, byte[] before, String node, List<String> others) {
        var lines = new ArrayList<>(new String(last, ISO_8859_1).lines().toList());
        lines.removeIf(line -> others.stream().anyMatch(other -> isKeyOf(line, other)));
        new String(before, ISO_8859_1)
                .lines()
                .filter(line -> isKeyOf(line, node) && !lines.contains(line))
                .forEach(lines::add);
        return lines.stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining())
                .getBytes(ISO_8859_1);
    }

    private static boolean isKeyOf(String line, String node) {
        return line.strip().endsWith("@" + node);
    }

    private static void write(List<StoreChange> rows, Path target) throws IOException, StoreException {
        var unfinished = target.resolveSibling(target.getFileName() + ".unfinished");
        deleteDatabase(unfinished);
        try (var file = TreeFile.open(unfinished)) {
            file.commit(rows, Durability.POWER);
        }
        DurableFiles.publish(unfinished, target);
        deleteDatabase(unfinished);
    }

    private static void deleteDatabase(Path file) throws IOException {
        for (var suffix : List.of("", "-wal", "-shm", "-journal", ".lock")) {
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + suffix));
        }
    }
}
