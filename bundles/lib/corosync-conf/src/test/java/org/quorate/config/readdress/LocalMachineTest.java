package org.quorate.config.readdress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.readdress.Samples.edit;
import static org.quorate.config.readdress.Samples.list;
import static org.quorate.config.readdress.Samples.text;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ClusterConfig;
import org.quorate.config.FormerNames;
import org.quorate.config.LocalAddresses;

class LocalMachineTest {
    private static final String HOSTS = "127.0.0.1 localhost\n192.0.2.1 n1.example.org n1\n192.0.2.2 n2\n";
    private static final String LIST = "n1 management=10.9.0.1\nn2 management=10.9.0.2\nn3 management=10.9.0.3";
    private static final String MOVED = HOSTS.replace("192.0.2.", "10.9.0.");

    @TempDir
    Path etc;

    private final ClusterConfig next = edit(text(4), LIST).next();

    @BeforeEach
    void writeHosts() throws IOException {
        Files.writeString(etc.resolve("hosts"), HOSTS);
    }

    private LocalMachine machine(Optional<Path> directory, String resolved) {
        return new LocalMachine(
                directory,
                etc.resolve("applied"),
                "n1",
                LocalAddresses.system(),
                _ -> List.of(InetAddress.ofLiteral(resolved)));
    }

    private LocalMachine machine() {
        return machine(Optional.of(etc), "192.0.2.1");
    }

    private static String preview(LocalMachine machine, String file, String list) {
        var report = new MoveReport();
        machine.preview(
                "n1",
                list(list),
                edit(file, list),
                path -> path.equals("firewall/cluster.fw") ? "[IPSET management]\n192.0.2.0/24" : "",
                report);
        return report.text();
    }

    @Test
    void anAddressIsWrittenOnceUnlessItIsRequestedAgain() throws IOException {
        assertThat(machine().follow(next, "n1", List.of())).hasSize(2);
        assertThat(etc.resolve("hosts")).hasContent(MOVED);

        Files.writeString(etc.resolve("hosts"), HOSTS);
        assertThat(machine().follow(next, "n1", List.of())).isEmpty();
        machine().follow(next, "n1", List.of("n2"));
        assertThat(etc.resolve("hosts")).hasContent(HOSTS.replace("192.0.2.2", "10.9.0.2"));
    }

    @Test
    void aNodeThatAlsoMissedARenameFindsTheLine() throws IOException {
        var renamed = Samples.config(
                FormerNames.rename(next.document(), "n2", "second", Map.of()).text());
        machine().follow(renamed, "n1", List.of());
        assertThat(etc.resolve("hosts")).hasContent(MOVED.replace("n2", "second"));
    }

    @Test
    void anEntryIsAddedOnlyIfTheDnsDoesNotHaveTheAddress() throws IOException {
        Files.writeString(etc.resolve("hosts"), "");
        assertThat(machine(Optional.of(etc), "10.9.0.1").follow(next, "n1", List.of()))
                .isEmpty();
        machine().follow(next, "n1", List.of("n1"));
        assertThat(etc.resolve("hosts")).hasContent("10.9.0.1 n1\n");
    }

    @Test
    void aPreviewListsTheEntriesAndOtherFilesAndChangesNothing() throws IOException {
        Files.writeString(
                Files.createDirectory(etc.resolve("default")).resolve("quorate"), "QUORATE_REST=192.0.2.1:8006\n");
        assertThat(preview(machine(), text(4), LIST))
                .contains(
                        "hosts: n2: 192.0.2.2 -> 10.9.0.2",
                        "warning: firewall/cluster.fw:2: 192.0.2.0/24",
                        "default/quorate:1: 192.0.2.1")
                .doesNotContain("obstacle");
        assertThat(etc.resolve("hosts")).hasContent(HOSTS);
    }

    @Test
    void aLinkThatIsTheHostNameMustMoveExplicitly() {
        var byName = text(4).replace("10.0.0.2", "n2");
        assertThat(preview(machine(), byName, LIST)).contains("obstacle: link 0 of n2 is the host name n2");
        assertThat(preview(machine(), byName, LIST.replace("n2 ", "n2 link0=10.9.0.2 ")))
                .doesNotContain("obstacle");
    }

    @Test
    void aForgottenManagementAddressIsReported() {
        assertThat(preview(machine(Optional.of(etc), "10.0.0.1"), text(4), "n1 link0=10.5.0.1"))
                .contains("warning: n1: the management address stays 10.0.0.1");
    }

    @Test
    void aNodeThatIsNotTheMachinesServiceLeavesItsFilesAlone() {
        assertThat(LocalMachine.of(etc).etc()).isEmpty();
        assertThat(preview(machine(Optional.empty(), "192.0.2.1"), text(4), LIST))
                .contains("obstacle: n1: only the node of quorate.service edits /etc/hosts");
        assertThat(preview(machine(Optional.empty(), "10.9.0.1"), text(4), LIST))
                .doesNotContain("obstacle");
    }
}
