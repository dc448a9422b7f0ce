package org.quorate.tools.demo;

import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cli.client.CommandClient;
import org.quorate.launcher.StartException;

/**
 * The parsed output of {@code node:state}.
 *
 * @param members the node IDs
 * @param tree the state of the file system replica, such as {@code synced}
 */
public record DemoState(String ring, List<String> members, boolean quorate, String tree, boolean mounted) {
    /** Queries a node; empty while it is starting, stopping or stopped. */
    public static Optional<DemoState> of(DemoNode node) {
        if (!Files.exists(node.home().resolve("run/quorate.pid"))) {
            return Optional.empty();
        }
        try {
            var reply = CommandClient.ask(node.home(), "node:state");
            return reply.exitCode() == 0 ? Optional.of(parse(reply.output())) : Optional.empty();
        } catch (StartException _) {
            return Optional.empty();
        }
    }

    static DemoState parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String line : text.split("\n")) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                values.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        String members = values.getOrDefault("members", "");
        return new DemoState(
                values.getOrDefault("ring", "none"),
                members.isEmpty() ? List.of() : List.of(members.split(",")),
                values.getOrDefault("quorate", "no").equals("yes"),
                values.getOrDefault("tree", "none"),
                values.getOrDefault("mounted", "no").equals("yes"));
    }

    /** Returns whether the node is quorate and synchronized in a ring of this size. */
    public boolean joined(int nodes) {
        return members.size() == nodes && quorate && tree.equals("synced");
    }

    @Override
    public String toString() {
        if (members.isEmpty()) {
            return "up, no ring yet";
        }
        return "ring " + ring + ", members " + String.join(" ", members) + ", " + (quorate ? "quorate" : "not quorate")
                + ", file system " + tree + (mounted ? ", mounted" : "");
    }
}
