package org.quorate.integration.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;

/** Services that are files, in a folder for each of three nodes, as if these were machines; an OCF agent makes and removes them.
 * While NAME.start-fails or NAME.stop-fails exists, that action fails and leaves the file behind. */
record FileServices(Path folder) {
    /** With other settings of the node, as JSON without braces. */
    void install(int node, Path home, String settings) throws IOException {
        var agent = machine(node).resolve("resource.d/test/File");
        Files.createDirectories(agent.getParent());
        Files.writeString(agent, """
                #!/bin/sh
                file=$OCF_ROOT/$OCF_RESOURCE_INSTANCE
                case $1 in
                monitor) [ -e "$file" ] || exit 7;;
                start) echo "$OCF_RESKEY_text" > "$file"; [ ! -e "$file.start-fails" ] || exit 5;;
                stop) [ ! -e "$file.stop-fails" ] || exit 1; rm -f "$file";;
                esac
                """);
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
        var file = home.resolve("etc/quorate.json");
        Files.createDirectories(file.getParent());
        Files.writeString(file, """
                {
                  "org.quorate.ha": { %s },
                  "org.quorate.ha.ocf": { "root": "%s" }
                }
                """.formatted(settings, machine(node)));
    }

    /**
     * Puts a, b and c on n1, n2 and n3. Each begins on a node of its own; on which one depends on the order in which the nodes have said that it does
     * not run there.
     */
    static void spread(TestCluster cluster) throws IOException, InterruptedException {
        Await.match(
                "ocf:a +started +(n.) .*ocf:b +started +(?!\\1)(n.) .*ocf:c +started +(?!\\1|\\2)n. ",
                () -> status(cluster));
        for (var place : List.of("ocf:a n1", "ocf:b n2", "ocf:c n3")) {
            cluster.shell(1, "ha:relocate " + place);
            Await.match(place.replace(" ", " +started +") + " ", () -> status(cluster));
        }
    }

    private static String status(TestCluster cluster) throws IOException, InterruptedException {
        return cluster.shell(1, "ha:status").output();
    }

    Path machine(int node) {
        return folder.resolve("machine" + node);
    }

    List<Integer> runsOn(String service) {
        return IntStream.rangeClosed(1, 3)
                .filter(node -> Files.exists(machine(node).resolve(service)))
                .boxed()
                .toList();
    }
}
