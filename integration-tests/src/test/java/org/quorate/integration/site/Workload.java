package org.quorate.integration.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.packages.Containers;

/** The work that a sick n3 must not disturb: a writer on n1, and one HA service each on n1 and n2. */
final class Workload implements AutoCloseable {
    private static final String AGENT = """
            mkdir -p /usr/lib/ocf/resource.d/site
            cat >/usr/lib/ocf/resource.d/site/Marker <<'END'
            #!/bin/sh
            case $1 in
            monitor) [ -e /run/$OCF_RESOURCE_INSTANCE ] || exit 7 ;;
            start) touch /run/$OCF_RESOURCE_INSTANCE ;;
            stop) rm -f /run/$OCF_RESOURCE_INSTANCE; echo "$OCF_RESOURCE_INSTANCE on $(hostname)" >>/share/stops ;;
            esac
            END
            chmod +x /usr/lib/ocf/resource.d/site/Marker
            """;

    private final Path log;
    private final Path stops;
    private final Containers.Job writer;

    Workload(Site site) throws IOException {
        log = site.share().resolve("writes");
        stops = site.share().resolve("stops");
        var n1 = site.node(1);
        site.nodes().forEach(node -> node.run(AGENT));
        n1.run("""
                mkdir -p /etc/pve/ha
                printf 'group: g%s\\n\\tnodes n%s\\n\\trestricted 1\\n\\n' 1 1 2 2 >/etc/pve/ha/groups.cfg
                printf 'ocf: s%s\\n\\tagent site:Marker\\n\\tgroup g%s\\n\\n' 1 1 2 2 >/etc/pve/ha/resources.cfg
                """);
        n1.await("ha-manager status", "ocf:s1 \\(n1, started\\).*ocf:s2 \\(n2, started\\)");
        Files.writeString(stops, "");
        Files.writeString(log, "");
        writer = n1.start("/opt/site/write-load /share/writes");
    }

    /** Returns the services that were stopped, each with its node. */
    List<String> stoppedServices() throws IOException {
        return Files.readAllLines(stops);
    }

    /** Returns the times of the successful writes, in milliseconds since the epoch. */
    long[] writes() throws IOException {
        var text = Files.readString(log);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .mapToLong(Long::parseLong)
                .toArray();
    }

    void awaitProgress() throws IOException {
        int target = writes().length + 100;
        Await.until("n1 completes 100 writes", () -> writes().length >= target);
    }

    @Override
    public void close() throws IOException {
        Files.createFile(log.resolveSibling("writes.stop"));
        writer.output();
    }
}
