package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the {@code cluster.conf} of a two-node cluster with iLO fencing, as Proxmox VE 2 documented it. */
class CmanImportTest {
    private static final int NETWORK = 113;
    private static final Path REAL_AGENT = Path.of("/usr/sbin/fence_ilo");

    private static final String CLUSTER_CONF = """
            <?xml version="1.0"?>
            <cluster alias="hpiloclust" config_version="12" name="hpiloclust">
              <cman two_node="1" expected_votes="1"> </cman>
              <clusternodes>
                <clusternode name="nodeA.your.domain" nodeid="1" votes="1">
                  <fence> <method name="1"> <device name="fenceNodeA" action="reboot"/> </method> </fence>
                </clusternode>
                <clusternode name="nodeB.your.domain" nodeid="2" votes="1">
                  <fence> <method name="1"> <device name="fenceNodeB" action="reboot"/> </method> </fence>
                </clusternode>
              </clusternodes>
              <fencedevices>
                <fencedevice agent="fence_ilo" hostname="nodeA.your.domain" login="hpilologin" name="fenceNodeA" passwd="hpilopword"/>
                <fencedevice agent="fence_ilo" hostname="nodeB.your.domain" login="hpilologin" name="fenceNodeB" passwd="hpilologin"/>
              </fencedevices>
            </cluster>
            """;

    /** Has the metadata of the real agent, contacts nothing, and records each input as one line. */
    private static final String RECORDING_AGENT = """
            #!/bin/sh
            cd "$(dirname "$0")"
            input=$(tr '\\n' ' ')
            off=$(echo "$input" | sed 's/.* ip=\\([^ ]*\\).*/\\1.off/')
            case "$input" in action=metadata*) exec cat metadata.xml ;; esac
            echo "$input" >> calls
            case "$input" in
              action=off*) touch "$off" ;;
              action=on*) rm -f "$off" ;;
              *) [ ! -e "$off" ] || exit 2 ;;
            esac
            """;

    @TempDir
    Path directory;

    private String convert(BareMachines machines) throws Exception {
        return machines.done(
                1,
                "import",
                Files.writeString(directory.resolve("cluster.conf"), CLUSTER_CONF)
                        .toString());
    }

    private static String metadata() throws Exception {
        Requires.programs(REAL_AGENT.toString());
        return new Program(REAL_AGENT).run("-o", "metadata").output().replaceFirst("(?s)^.*?<\\?xml", "<?xml");
    }

    @Test
    @Tag("system")
    void theParametersAreCurrentOnesOfDebiansAgent() throws Exception {
        var metadata = metadata();
        var copy =
                convert(new BareMachines(directory, NETWORK)).replaceFirst("(?s).* (\\S+/cman-import-[0-9]+)'.*", "$1");
        var keys = Files.readAllLines(Path.of(copy, "ha/fence.cfg")).stream()
                .filter(line -> line.startsWith("device "))
                .flatMap(line -> List.of(line.split(" ")).stream().skip(3))
                .map(word -> word.replaceFirst("=.*", ""))
                .toList();
        assertThat(keys)
                .containsOnly("ip", "username")
                .allSatisfy(key ->
                        assertThat(metadata).containsPattern("<parameter name=\"" + key + "\"(?![^>]*deprecated)"));
    }

    /** {@code ConversionTest} and {@code AttemptTest} cover the conversion and {@code action=off} without nodes. */
    @Test
    @Tag("system")
    void theImportedClusterFencesAFailedNode() throws Exception {
        var agents = Files.createDirectory(directory.resolve("agents"));
        Files.writeString(agents.resolve("metadata.xml"), metadata());
        Files.setPosixFilePermissions(
                Files.writeString(agents.resolve("fence_ilo"), RECORDING_AGENT),
                PosixFilePermissions.fromString("rwx------"));
        var services = new FileServices(directory);
        var calls = agents.resolve("calls");
        try (var machines = new BareMachines(directory, NETWORK)) {
            var output = convert(machines);
            assertThat(output)
                    .contains("line 2: alias of <cluster", "copying error")
                    .doesNotContain("without fencing", "hpilopword");
            var configuration = machines.home(1).resolve("etc/corosync.conf");
            Files.writeString(
                    configuration,
                    Files.readString(configuration) // instead of DNS
                            .replace("nodeA.your.domain", machines.address(0, 1))
                            .replace("nodeB.your.domain", machines.address(0, 2)));
            machines.copyFiles(1, 2);
            for (int node = 1; node <= 2; node++) {
                services.install(node, machines.home(node), "\"fence.delay.seconds\": 1");
                var settings = machines.home(node).resolve("etc/quorate.json");
                Files.writeString(
                        settings,
                        Files.readString(settings)
                                .replaceFirst(
                                        "\\{", "{ \"org.quorate.fence.exec\": { \"folder\": \"" + agents + "\" },"));
                machines.startAs(node, node == 1 ? "nodeA" : "nodeB");
            }
            machines.awaitVotes(1, 2);
            Await.match("nodeA-fenceNodeA.* on\\b", () -> machines.shell(2, "fence:check nodeA"));
            assertThat(calls)
                    .content()
                    .contains("action=status ip=nodeA.your.domain password=hpilopword username=hpilologin");

            machines.shell(1, "tree:put ha/rules.cfg 'node-affinity: b\n\tresources ocf:web\n\tnodes nodeB\n'");
            machines.shell(1, "ha:add ocf:web agent=test:File");
            Await.match("ocf:web +started +nodeB ", () -> machines.shell(1, "ha:status"));
            machines.kill(2);
            Await.match("ocf:web +started +nodeA ", () -> machines.shell(1, "ha:status"));
            assertThat(machines.shell(1, "fence:history")).containsPattern("nodeB +off +power +nodeB-fenceNodeB");
            assertThat(calls)
                    .content()
                    .contains("action=off ip=nodeB.your.domain password=hpilologin username=hpilologin");

            machines.shell(1, "tree:put ha/fence.cfg 'device box fence_ilo ip=box action=off\nconnect box node=nodeB'");
            machines.shell(1, "tree:mkdir priv/fence/box");
            machines.shell(1, "tree:put priv/fence/box/password.pw own");
            assertThat(machines.shell(1, "fence:reboot nodeB")).contains("stays off because of action=off");
            assertThat(calls)
                    .content()
                    .contains("action=off ip=box password=own")
                    .doesNotContain("action=on ip=box");
        }
    }
}
