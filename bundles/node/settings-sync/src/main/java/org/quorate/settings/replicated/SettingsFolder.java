package org.quorate.settings.replicated;

import java.util.Map;
import java.util.Set;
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

    /**
     * The files that are there, by PID.
     *
     * @param watched gets the inodes of the files, and of the directories in which one can come or go
     */
    Map<String, TreeEntry> files(Set<Long> watched) {
        var files = new TreeMap<String, TreeEntry>();
        try {
            long directory = 0;
            watched.add(directory);
            for (var name : path.split("/")) {
                var child = tree.child(directory, name);
                if (child.isEmpty() || child.get().kind() != Kind.DIRECTORY) {
                    return files;
                }
                directory = child.get().inode();
                watched.add(directory);
            }
            for (var entry : tree.list(directory)) {
                var name = entry.name();
                if (entry.kind() == Kind.FILE && FILE.matcher(name).matches()) {
                    files.put(name.substring(0, name.length() - SUFFIX.length()), entry);
                    watched.add(entry.inode());
                }
            }
        } catch (TreeException removed) {
            return files; // its directory was told of, so that there is another look
        }
        return files;
    }
}
