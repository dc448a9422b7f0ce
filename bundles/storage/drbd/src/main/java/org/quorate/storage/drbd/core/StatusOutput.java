package org.quorate.storage.drbd.core;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Parses {@code drbdsetup status --verbose} of DRBD 8.4 and 9. Unknown fields are ignored. */
public final class StatusOutput {
    /** The disk state of a DRBD 9 node that has no disk on purpose. */
    static final String CLIENT = "Client";

    private StatusOutput() {}

    /**
     * Returns the resources, without their generations.
     *
     * @throws IllegalArgumentException if a required field is missing
     */
    public static List<Copy> parse(String output) {
        return Stream.of(output.split("\n(?=\\S)"))
                .filter(block -> !block.isBlank() && !block.startsWith("#"))
                .map(StatusOutput::resource)
                .toList();
    }

    private static Copy resource(String block) {
        // Long lines wrap with an indent of six. Volumes and peers are indented by two, and a peer's volumes by four.
        var lines = block.strip().replaceAll("\n {6,}", " ").lines().toList();
        var volumes = new ArrayList<Copy.Volume>();
        var connections = new ArrayList<String>();
        var replication = new ArrayList<String>();
        for (var line : lines.subList(1, lines.size())) {
            if (line.startsWith("  volume:")) {
                var disk = line.contains(" client:yes") ? CLIENT : field(line, "disk");
                volumes.add(new Copy.Volume(number(line, "volume"), number(line, "minor"), disk, ""));
            } else if (line.startsWith("    volume:")) {
                replication.add(field(line, "replication"));
            } else if (line.contains(" connection:")) {
                connections.add(field(line, "connection"));
            }
        }
        if (connections.isEmpty()) {
            connections.add(Copy.STANDALONE); // DRBD 8.4 lists no peer in this state
        }
        var head = lines.getFirst();
        return new Copy(head.split(" ", 2)[0], field(head, "role"), volumes, connections, replication);
    }

    private static int number(String line, String key) {
        return Integer.parseInt(field(line, key));
    }

    private static String field(String line, String key) {
        return Stream.of(line.split(" "))
                .filter(word -> word.startsWith(key + ":"))
                .map(word -> word.substring(key.length() + 1))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("found no " + key + " in '" + line.strip() + "'"));
    }
}
