package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.options.Commands;
import org.quorate.config.ClusterConfig;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.home.HomeDatabase;
import org.quorate.provisioning.home.TreeItem;

class ImportProgramTest {
    private static final String TWO_NODES = """
            <?xml version="1.0"?>
            <cluster alias="hpiloclust" config_version="12" name="hpiloclust">
              <cman keyfile="/var/lib/pve-cluster/corosync.authkey" two_node="1" expected_votes="1"> </cman>
              <fencedevices>
                <fencedevice agent="fence_ilo" hostname="nodeA.your.domain" login="x" name="fenceNodeA" passwd="y"/>
              </fencedevices>
              <clusternodes>
                <clusternode name="nodeA.your.domain" nodeid="1" votes="1">
                  <fence><method name="1"><device name="fenceNodeA" action="reboot"/></method></fence>
                </clusternode>
                <clusternode name="nodeB.your.domain" nodeid="2" votes="1"/>
              </clusternodes>
              <rm><pvevm autostart="1" vmid="100"/></rm>
            </cluster>
            """;

    @TempDir
    Path folder;

    private Path home() {
        return folder.resolve("home");
    }

    private void take(String text) throws IOException, StartException {
        var file = Files.writeString(folder.resolve("cluster.conf"), text);
        Commands.run("pvecm import", new ImportProgram(), List.of("--home", home().toString(), file.toString()));
    }

    /** One of two nodes was quorate by itself from the start, which takes two options today. */
    @Test
    void aClusterOfTwoNodesMeansWhatItMeant() throws Exception {
        take(TWO_NODES);
        var cluster = ClusterConfig.parse(Files.readString(home().resolve("etc/corosync.conf")), "file");
        assertThat(cluster.clusterName()).isEqualTo("hpiloclust");
        assertThat(cluster.configVersion()).isEqualTo(12);
        assertThat(cluster.quorum().twoNode()).isTrue();
        assertThat(cluster.quorum().waitForAll()).contains(false);
        assertThat(cluster.quorum().expectedVotes()).isEmpty();
        assertThat(cluster.nodes()).extracting("name").containsExactly("nodeA", "nodeB");
        assertThat(home().resolve("etc/authkey")).exists();
        assertThatThrownBy(() -> take(TWO_NODES)).hasMessageContaining("already exists");
    }

    @Test
    void devicesAndServicesAreStoredAndOnlyTheOwnerCanReadAPassword() throws Exception {
        take(TWO_NODES.replace("passwd=\"y\"", "passwd=\"s3cret\""));
        assertThat(TreeItem.of(HomeDatabase.of(home())))
                .filteredOn(item -> !item.isDirectory())
                .map(TreeItem::path)
                .containsExactlyInAnyOrder("ha/fence.cfg", "ha/resources.cfg", "priv/fence/nodeA-fenceNodeA.pw");
        var holders = new ArrayList<Path>();
        for (var file : files()) {
            if (Files.readString(file, ISO_8859_1).contains("s3cret")) {
                holders.add(file);
                assertThat(Files.getPosixFilePermissions(file))
                        .as("%s", file)
                        .allMatch(bit -> bit.name().startsWith("OWNER"));
            }
        }
        assertThat(holders).hasSize(2);
    }

    private List<Path> files() throws IOException {
        try (var paths = Files.walk(home())) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void anImportCanBeRepeatedButReplacesNoDifferentFile() throws Exception {
        for (int run = 0; run < 2; run++) {
            take(TWO_NODES);
            Files.delete(home().resolve("etc/corosync.conf"));
            Files.delete(home().resolve("etc/authkey"));
        }
        var before = files();
        long version = HomeDatabase.of(home()).version();
        assertThatThrownBy(() -> take(TWO_NODES.replace("100", "101")))
                .hasMessageContainingAll("ha/resources.cfg already exists", "nothing was changed");
        assertThat(files()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(HomeDatabase.of(home()).version()).isEqualTo(version);
    }

    @Test
    void aDatabaseThatCannotBeWrittenLeavesNoClusterBehind() throws Exception {
        Files.createDirectories(home().resolve("db/config.db.lock"));
        assertThatThrownBy(() -> take(TWO_NODES)).isInstanceOf(StartException.class);
        assertThat(home().resolve("etc")).isEmptyDirectory();
        assertThat(home().resolve("backup")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "'<cluster name=\"a\">', line 1",
        "'<!DOCTYPE a [<!ENTITY b SYSTEM \"file:///etc/passwd\">]><cluster name=\"a\"/>', DOCTYPE",
        "'<cluster name=\"a\"><clusternode name=\"x\u00A0\"/></cluster>', 'line 1: <clusternode> name: found \"x<U+00A0>'",
        "'<cluster name=\"a\"><clusternode name=\"x\"/><totem token=\"5s\"/></cluster>', 'line 1: <totem> token'",
        "'<cluster name=\"a\"><clusternode name=\"x\"/><rm><service><ip address=\"a&#10;b\"/></service></rm></cluster>', line break",
        "'<clusters/>', must begin with <cluster>",
        "'<cluster name=\"a\"/>', no <clusternode> element found",
        "'<cluster name=\"a\"><clusternode name=\"x y\"/></cluster>', 'found \"x y\"'",
        "'<cluster name=\"a\"><clusternode name=\"x\" votes=\"-1\"/></cluster>', must be a number from 0",
        "'<cluster name=\"a\"><clusternode name=\"x\" nodeid=\"1\"/><clusternode name=\"y\" nodeid=\"1\"/></cluster>', nodeid"
    })
    void whatIsWrongIsNamedAndNothingIsWritten(String text, String message) {
        assertThatThrownBy(() -> take(text)).isInstanceOf(StartException.class).hasMessageContaining(message);
        assertThat(home()).doesNotExist();
    }

    @Test
    void inputBeyondALimitIsRefusedInOneShortLine() {
        var start = "<cluster name=\"a\">";
        Map.of(
                        start + " ".repeat(1 << 20) + "</cluster>", "larger than the limit of 1048576 bytes",
                        start + "<a>".repeat(100_000), "depth",
                        start + "<clusternode name=\"n\"/>".repeat(385) + "</cluster>", "must be at most 384",
                        start + "<clusternode name=\"" + "n".repeat(50_000) + "\"/></cluster>", "at most 253",
                        start + "<clusternode name=\"n\" votes=\"&#10;" + "9".repeat(50_000) + "\"/></cluster>",
                                "must be a number")
                .forEach((text, reason) -> assertThatThrownBy(() -> take(text))
                        .isInstanceOfSatisfying(
                                StartException.class,
                                e -> assertThat(e.exitCode()).isEqualTo(2))
                        .message()
                        .contains(reason)
                        .hasLineCount(1)
                        .hasSizeLessThan(600));
        assertThat(home().resolve("etc")).doesNotExist();
    }
}
