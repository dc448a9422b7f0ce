package org.quorate.ha.ocf;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.stream.Collectors;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Shares the states of members and instances: each node writes lines of {@code SERVICE MEMBER STATE} to {@code ha/ocf/NODE}. */
record MemberFiles(ClusterTree tree) {
    /** Stands for the member of a promotable service. */
    static final String INSTANCE = "-";

    private static final String DIRECTORY = "ha/ocf";

    private String text(String node) {
        try {
            return new String(tree.content(DIRECTORY + "/" + node), UTF_8);
        } catch (TreeException _) {
            return ""; // the node has not reported anything
        }
    }

    /** Returns the state that a node has reported. */
    String state(String node, String service, String member) {
        var start = service + " " + member + " ";
        return text(node)
                .lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .findFirst()
                .orElse(MemberState.STOPPED.word());
    }

    static String line(String service, String member, MemberState state) {
        return state == MemberState.STOPPED ? "" : service + " " + member + " " + state.word() + "\n";
    }

    /** Writes the file of a node if the lines differ. */
    void publish(String node, Collection<String> lines) throws TreeException, InterruptedException {
        var text = lines.stream().sorted().collect(Collectors.joining());
        if (!text.equals(text(node))) {
            tree.makeFolders(DIRECTORY);
            ClusterTree.await(tree.put(DIRECTORY + "/" + node, text.getBytes(UTF_8)));
        }
    }
}
