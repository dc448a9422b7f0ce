package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.guest.qemu.TinyGuest.ID;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.filter.Firewall;
import org.quorate.filter.GuestPort;

/** Connects a real QEMU to bridges, in a JVM with its own network namespace. {@link LinksTest} covers the kernel's VLAN features. */
@Tag("system")
class BridgedGuestTest {
    @Test
    void tapsJoinTheirBridgesAndDisappearWithTheProcess(@TempDir Path directory) throws Exception {
        TinyGuest.requireQemu();
        assumeTrue(
                Files.isWritable(Path.of("/dev/net/tun"))
                        && System.getProperty("user.name").equals("root"),
                "root and /dev/net/tun");
        var output = directory.resolve("output");
        var process = new ProcessBuilder(
                        "unshare",
                        "--net",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Scenario.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(TIMEOUT)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output, UTF_8)).isZero();
        } finally {
            process.destroyForcibly();
            Scenario.machines(directory, "a").stop(ID);
            Scenario.machines(directory, "b").stop(ID);
        }
    }

    static final class Scenario {
        private Scenario() {}

        static Machines machines(Path directory, String node) {
            return Machines.standalone(directory.resolve(node), Optional.of(Accelerator.TCG));
        }

        public static void main(String[] arguments) throws Exception {
            var first = machines(Path.of(arguments[0]), "a");
            var second = machines(Path.of(arguments[0]), "b");
            var guest = TinyGuest.spec("""
                    net0: virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1,mtu=1,queues=2
                    net1: e1000=BC:24:11:00:00:02,bridge=vmbr0,tag=5
                    net31: vmxnet3,bridge=vmbr0,link_down=1""", Map.of());
            assertThatThrownBy(() -> first.launch(guest, Launch.paused(), _ -> {}))
                    .hasMessageContaining("net0: this node has no Linux bridge vmbr0");
            ip("link add name vmbr0 up mtu 1400 type bridge");

            first.firewall = firewall(_ -> {
                throw new IOException("no rules");
            });
            assertThatThrownBy(() -> first.launch(guest, Launch.paused(), _ -> {}))
                    .hasMessageContaining("no rules");
            assertThat(first.pid(ID)).isEmpty();

            var attached = new ArrayList<GuestPort>();
            first.firewall = firewall(ports -> {
                assertThat(ip("link show")).doesNotContain(ports.getFirst().device());
                attached.addAll(ports);
            });
            second.firewall = first.firewall;
            first.launch(guest, Launch.paused(), _ -> {});
            assertThat(attached).containsExactly(new GuestPort(0, "tap100i0", "bc:24:11:00:00:01", List.of()));
            assertThat(ip("link show dev tap100i0")).contains("master vmbr0 ", "mtu 1400", ",UP");
            assertThat(ip("link show dev tap100i1")).contains("master vmbr0v5 ");
            assertThat(TinyGuest.human(first, "info qtree")).contains("host_mtu = 1400", "bc:24:11:00:00:02");

            second.launch(guest, Launch.paused(), _ -> {});
            assertThat(ip("-oneline link show master vmbr0v5").lines()).hasSize(2);
            assertThat(ip("link show dev " + attached.getLast().device()))
                    .contains("master vmbr0 ")
                    .doesNotContain("tap100i0");

            first.stop(ID);
            var process = MachineProcess.find(second.files(ID).pid()).orElseThrow();
            process.handle().destroyForcibly();
            assertThat(process.awaitExit(TIMEOUT)).isTrue();
            assertThat(ip("link show")).doesNotContain("tap");
        }

        private interface Attach {
            void accept(List<GuestPort> ports) throws Exception;
        }

        private static Firewall firewall(Attach attach) {
            return (Firewall) Proxy.newProxyInstance(
                    Firewall.class.getClassLoader(), new Class<?>[] {Firewall.class}, (_, _, arguments) -> {
                        attach.accept(((List<?>) arguments[1])
                                .stream().map(GuestPort.class::cast).toList());
                        return null;
                    });
        }

        private static String ip(String command) throws IOException, InterruptedException {
            return Program.IP.run(List.of(command.split(" ", -1)), TIMEOUT);
        }
    }
}
