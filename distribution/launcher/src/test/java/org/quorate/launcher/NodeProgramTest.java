package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node refuses before its framework starts. */
class NodeProgramTest {
    @TempDir
    Path folder;

    @Test
    void allErrorsOfTheConfigurationAreToldAtOnceAndNothingIsMade() throws IOException {
        Path config = config("127.0.0.1", 5405, "token: soon");
        Files.writeString(config, Files.readString(config).replace("version: 2", "version: 3"));
        Path home = folder.resolve("home");
        var refused = catchThrowableOfType(
                StartException.class,
                () -> NodeProgram.run(folder, request(home, Optional.of(config), Optional.empty())));
        assertThat(refused.exitCode()).isEqualTo(StartException.CONFIGURATION);
        assertThat(refused.lines())
                .hasSize(2)
                .anyMatch(line -> line.contains("totem.version"))
                .anyMatch(line -> line.contains("totem.token") && line.contains("soon"));
        assertThat(home).doesNotExist();
    }

    @Test
    void anEncryptedClusterNeedsItsKeyBeforeANodeStartsUnlessADaemonHasTheRing() throws Exception {
        Path config = config("127.0.0.1", 5405, "");
        Files.writeString(
                config,
                Files.readString(config)
                        .replace("udpu", "knet")
                        .replace("crypto_cipher: none", "crypto_cipher: aes256")
                        .replace("crypto_hash: none", "crypto_hash: sha256"));
        assertThatThrownBy(() -> ConfigurationCheck.members(
                        config, Optional.empty(), true, new HomeDirectories(config.resolveSibling("home"))))
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isEqualTo(StartException.CONFIGURATION))
                .hasMessageContaining(config.resolveSibling("authkey") + " is missing");
        assertThat(ConfigurationCheck.members(
                                config, Optional.empty(), false, new HomeDirectories(config.resolveSibling("home")))
                        .localNodeId())
                .isOne();
    }

    @Test
    void aRefusedStartIsAppendedToTheLog() throws IOException {
        var first = refuseSettings();
        refuseSettings();
        assertThat(Files.readAllLines(folder.resolve("log/quorate.log")))
                .hasSize(2)
                .allSatisfy(
                        line -> assertThat(line).contains(" ERROR ").endsWith("cannot start: " + first.getMessage()));
    }

    @Test
    void aLogThatCannotBeWrittenDoesNotHideTheRefusal() throws IOException {
        Files.createDirectories(folder.resolve("log/quorate.log"));
        assertThat(refuseSettings()).hasMessageContaining("quorate.json:1");
    }

    @Test
    void aRefusedStartLeavesTheLogOfARunningNodeAlone() throws IOException {
        long other = ProcessHandle.current().parent().orElseThrow().pid();
        Files.writeString(Files.createDirectories(folder.resolve("run")).resolve("quorate.pid"), other + "\n");
        refuseSettings();
        assertThat(folder.resolve("log")).doesNotExist();
    }

    private StartException refuseSettings() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("etc")).resolve("quorate.json"), "{ \"a\": {}, }");
        return catchThrowableOfType(
                StartException.class,
                () -> NodeProgram.run(folder, request(folder, Optional.empty(), Optional.empty())));
    }

    @Test
    void aMissingConfigurationIsNamed() {
        var file = folder.resolve("etc/corosync.conf").toString();
        assertThatThrownBy(() -> NodeProgram.run(folder, request(folder, Optional.of(Path.of(file)), Optional.empty())))
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
                .hasMessageContaining(file)
                .message()
                .hasLineCount(1);
    }

    @Test
    void theDefaultEngineDependsOnWhetherTheConfigurationExists() throws Exception {
        var request = request(folder, Optional.empty(), Optional.empty());
        assertThat(NodeOptions.of(request)).matches(options -> options.alone() && !options.isInCluster());
        Files.createDirectories(folder.resolve("etc"));
        Files.createFile(folder.resolve("etc/corosync.conf"));
        assertThat(NodeOptions.of(request).hasOwnRing()).isTrue();
        assertThat(NodeOptions.of(request(folder, Optional.empty(), Optional.of("corosync"))))
                .matches(options -> options.isInCluster() && !options.hasOwnRing());
        assertThat(NodeOptions.of(request(folder, Optional.empty(), Optional.of("local"))))
                .matches(options -> !options.isInCluster() && !options.hasOwnRing() && options.pinned());
    }

    @Test
    void aPortInUseIsNamedWithTheNextStep() throws Exception {
        try (var taken = new DatagramSocket(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0))) {
            Path config = config("127.0.0.1", taken.getLocalPort(), "");
            var members = ConfigurationCheck.members(
                    config, Optional.empty(), true, new HomeDirectories(config.resolveSibling("home")));
            assertThatThrownBy(() -> ConfigurationCheck.bindable(members))
                    .isInstanceOfSatisfying(
                            StartException.class, e -> assertThat(e.exitCode()).isEqualTo(1))
                    .hasMessageContaining("127.0.0.1:" + taken.getLocalPort() + " is in use")
                    .hasMessageContaining("mcastport");
        }
    }

    @Test
    void aHomeBelongsToOneProcessAndIsFreeAfterIt() throws Exception {
        var home = new HomeDirectories(folder.resolve("home"));
        home.create();
        try (HomeLock _ = HomeLock.take(home)) {
            assertThat(home.run().resolve("quorate.pid"))
                    .hasContent(Long.toString(ProcessHandle.current().pid()));
        }
        assertThat(home.run().resolve("quorate.pid")).doesNotExist();
        HomeLock.take(home).close();
    }

    @Test
    void aFolderThatCannotBeMadeIsNamedWithTheReason() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        assertThatThrownBy(() -> new HomeDirectories(file.resolve("home")).create())
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isEqualTo(1))
                .hasMessageContaining("cannot be written (")
                .hasMessageContaining("--home");
    }

    private static NodeRequest request(Path home, Optional<Path> config, Optional<String> engine) {
        return new NodeRequest(
                home,
                config,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                engine,
                false,
                DropIn.NONE,
                List.of("default"));
    }

    private Path config(String address, int port, String totem) throws IOException {
        return Files.writeString(folder.resolve("corosync.conf"), """
                totem {
                    version: 2
                    cluster_name: test
                    transport: udpu
                    crypto_cipher: none
                    crypto_hash: none
                    interface {
                        linknumber: 0
                        mcastport: %d
                    }
                    %s
                }
                nodelist {
                    node {
                        name: n1
                        nodeid: 1
                        ring0_addr: %s
                    }
                }
                quorum {
                    provider: corosync_votequorum
                }
                """.formatted(port, totem, address));
    }
}
