package org.quorate.settings.replicated;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeException;

/** A folder of the tree with one file for each PID. */
record SettingsFolder(ClusterTree tree, String path) {
    private static final String SUFFIX = ".json";

    /** Names of PIDs; what else is there, such as what editors leave behind, is no business of ours. */
    private static final Pattern FILE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._~-]{0,200}\\.json");

    /** Returns the files by PID; empty if the directory does not exist. */
    Map<String, TreeEntry> files() {
        var files = new TreeMap<String, TreeEntry>();
        try {
            for (var entry : tree.list(tree.entry(path).inode())) {
                var name = entry.name();
                if (entry.kind() == Kind.FILE && FILE.matcher(name).matches()) {
                    files.put(name.substring(0, name.length() - SUFFIX.length()), entry);
                }
            }
        } catch (TreeException absent) {
            return files; // the watch reports when the directory appears
        }
        return files;
    }
}
