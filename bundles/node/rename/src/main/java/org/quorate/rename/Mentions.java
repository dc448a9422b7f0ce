package org.quorate.rename;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.regex.Pattern;
import org.quorate.tree.RuntimeState;
import org.quorate.tree.TreeFile;
import org.quorate.tree.TreeSnapshot;

/** Finds the files that have a name as a word, for references that no service knows. */
final class Mentions {
    /** These keep the old name on purpose, or could have it by chance. */
    private static final Pattern IGNORED =
            Pattern.compile("corosync\\.conf.*|priv/(merge-conflicts/.*|join-tokens)|.*\\.(pem|key|pub|crt|pw)");

    private Mentions() {}

    /** Returns the paths in ascending order. */
    static List<String> of(String name, TreeSnapshot files) {
        var word = Pattern.compile("(?<![\\w.+-])" + Pattern.quote(name) + "(?![\\w+-])");
        return files.files("").stream()
                .filter(file -> !RuntimeState.contains(file.path())
                        && !IGNORED.matcher(file.path()).matches())
                .filter(file ->
                        word.matcher(new String(file.content(), ISO_8859_1)).find())
                .map(TreeFile::path)
                .sorted()
                .toList();
    }
}
