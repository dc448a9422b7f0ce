package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** A folder of the tree with one file for each PID. */
record SettingsFolder(ClusterTree tree, String path) {
    private static final String SUFFIX = ".json";

    /** Names of PIDs; what else is there, such as what editors leave behind, is no business of ours. */
    private static final Pattern FILE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._~-]{0,200}\\.json");

    static boolean isPid(String name) {
        return FILE.matcher(name + SUFFIX).matches() && !name.endsWith("~");
    }

    /** Returns the content of each file by path, with one character per byte; empty for a file that is being replaced. */
    Map<String, String> contents() throws TreeException {
        var contents = new TreeMap<String, String>();
        for (var pid : list().keySet()) {
            var file = Scope.file(path, pid);
            contents.put(file, new String(tree.contentOrEmpty(file), ISO_8859_1));
        }
        return contents;
    }

    /** Returns the files by PID; empty if the directory cannot be read. */
    Map<String, TreeEntry> files() {
        try {
            return list();
        } catch (TreeException _) {
            return Map.of();
        }
    }

    private Map<String, TreeEntry> list() throws TreeException {
        var files = new TreeMap<String, TreeEntry>();
        try {
            for (var entry : tree.list(tree.entry(path).inode())) {
                var name = entry.name();
                if (entry.kind() == Kind.FILE && FILE.matcher(name).matches()) {
                    files.put(name.substring(0, name.length() - SUFFIX.length()), entry);
                }
            }
        } catch (TreeException e) {
            if (e.error() != TreeError.ENOENT && e.error() != TreeError.ENOTDIR) {
                throw e;
            }
        }
        return files;
    }
}
