package org.quorate.clusterfs.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.clusterfs.merge.ConflictRecord;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;

/** Steps that the merge scenarios share. */
final class Partitions {
    private Partitions() {}

    /** Applies changes that must be acknowledged. */
    static void apply(SimulatedGroup group, int node, Change... changes) {
        for (var change : changes) {
            var asked = group.node(node).ask(change);
            group.settle();
            assertThat(asked.acknowledged()).as("%s\n%s", change, group).isTrue();
        }
    }

    /** Writes a file, and creates its directories. */
    static void put(SimulatedGroup group, int node, String path, String text) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            if (group.node(node).tree().find(path.substring(0, slash)) == null) {
                apply(group, node, new Change.Mkdir(path.substring(0, slash)));
            }
        }
        boolean exists = group.node(node).tree().find(path) != null;
        apply(group, node, exists ? new Change.Truncate(path, 0) : new Change.Create(path));
        apply(group, node, new Change.Write(path, 0, text.getBytes(UTF_8)));
    }

    /** Cuts node 1 off from two others, and forces its quorum. */
    static void split(SimulatedGroup group) {
        group.parts(0, 1, 1);
        group.forceQuorum(1);
        group.settle();
    }

    static Tree heal(SimulatedGroup group) {
        group.nodes.values().forEach(node -> node.part = 0);
        group.forceQuorum();
        return group.settle().agreed();
    }

    /** Returns all files outside the records of conflicts. */
    static Map<String, String> files(Tree tree) {
        var files = new TreeMap<String, String>();
        for (var entry : tree.inodes()) {
            if (!entry.isDirectory() && !entry.path().startsWith(ConflictRecord.DIRECTORY)) {
                files.put(entry.path(), new String(entry.content(), UTF_8));
            }
        }
        return files;
    }

    /** Returns the files of all records of conflicts but their reports, by their path in the record. */
    static Map<String, String> kept(Tree tree) {
        var files = new TreeMap<String, String>();
        for (var entry : tree.inodes()) {
            var path = entry.path();
            if (!entry.isDirectory() && path.startsWith(ConflictRecord.DIRECTORY) && !path.endsWith("/report")) {
                files.put(path.split("/", 4)[3], new String(entry.content(), UTF_8));
            }
        }
        return files;
    }

    static List<String> conflicts(Tree tree) {
        var records = tree.find(ConflictRecord.DIRECTORY);
        return records == null
                ? List.of()
                : tree.children(records.inode()).stream()
                        .map(record -> tree.child(record.inode(), ConflictRecord.REPORT))
                        .flatMap(report -> ConflictRecord.conflicts(report.content()).stream())
                        .toList();
    }
}
