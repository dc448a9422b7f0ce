package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.fence.config.ConfigText;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * The changes of password files that belong to the staged configuration.
 *
 * @param values by the path of the password file; an empty value removes the file
 */
record StagedSecrets(Map<String, String> values) {
    /** Has one line for each password file: {@code PATH=VALUE}. */
    static final String PATH = "priv/fence.new";

    static final StagedSecrets NONE = new StagedSecrets(Map.of());

    private static final Pattern LINE = Pattern.compile("(?s)(priv/fence/\\w[\\w.:-]*(?:/[\\w-]+)?\\.pw)=(.*)");

    /** Ignores lines that name no password file. */
    static StagedSecrets parse(String text) {
        var values = new TreeMap<String, String>();
        text.lines()
                .map(LINE::matcher)
                .filter(line -> line.matches())
                .forEach(line -> values.put(line.group(1), line.group(2)));
        return new StagedSecrets(values);
    }

    StagedSecrets with(String path, String value) {
        var next = new TreeMap<>(values);
        next.put(path, value);
        return new StagedSecrets(next);
    }

    /** Omits the removal of files that were only staged. */
    StagedSecrets effective(ClusterTree tree) {
        var next = new TreeMap<>(values);
        next.entrySet().removeIf(entry -> entry.getValue().isEmpty() && !tree.has(entry.getKey()));
        return new StagedSecrets(next);
    }

    /** Returns one line for each file, without its value. */
    List<String> difference() {
        return values.entrySet().stream()
                .map(entry -> entry.getValue().isEmpty()
                        ? "-" + entry.getKey()
                        : "+" + entry.getKey() + ": " + ConfigText.MASK)
                .toList();
    }

    /** Replaces {@link #PATH}. */
    void stage(ClusterTree tree) throws TreeException, InterruptedException {
        var text = values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                .collect(Collectors.joining());
        write(tree, PATH, text);
    }

    /** Writes the new passwords. */
    void store(ClusterTree tree) throws TreeException, InterruptedException {
        for (var entry : values.entrySet()) {
            if (!entry.getValue().isEmpty()) {
                write(tree, entry.getKey(), entry.getValue() + "\n");
            }
        }
    }

    /** Deletes the removed passwords. */
    void deleteRemoved(ClusterTree tree) throws TreeException, InterruptedException {
        for (var entry : values.entrySet()) {
            if (entry.getValue().isEmpty()) {
                write(tree, entry.getKey(), "");
            }
        }
    }

    /** Deletes the file if the text is empty. */
    private static void write(ClusterTree tree, String path, String text) throws TreeException, InterruptedException {
        if (!text.isEmpty()) {
            tree.makeFolders(path.substring(0, path.lastIndexOf('/')));
            ClusterTree.await(tree.put(path, text.getBytes(UTF_8)));
        } else if (tree.has(path)) {
            ClusterTree.await(tree.delete(path));
        }
    }

    @Override
    public String toString() {
        return difference().toString();
    }
}
