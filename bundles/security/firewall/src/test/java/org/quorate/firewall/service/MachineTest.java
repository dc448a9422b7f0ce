package org.quorate.firewall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.firewall.rules.Sites;

/** Reads real connections between two network namespaces. */
@Tag("system")
class MachineTest {
    private static final String SERVER = """
            import socket, sys
            servers = [socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True) for port in (22, 80)]
            servers.append(socket.create_server(("", 8443)))
            own = socket.create_connection(("10.0.0.1", 22))
            print(flush=True)
            sys.stdin.read()
            """;

    private static final String CLIENT = """
            import socket, sys
            held = [socket.create_connection((target, port), 20, (source, 0)) for source, target, port in [
                ("10.0.0.50", "10.0.0.1", 22), ("10.0.0.50", "10.0.0.1", 8443), ("fd00::9", "fd00::1", 22),
                ("10.0.0.50", "10.0.0.1", 80), ("10.0.0.2", "10.0.0.1", 22)]]
            print(flush=True)
            sys.stdin.read()
            """;

    static final class Logins {
        private Logins() {}

        public static void main(String[] arguments) throws Exception {
            Machine.logins(Sites.site())
                    .forEach(login -> System.out.println(login.client().getHostAddress() + " "
                            + login.local().getHostAddress() + " " + login.port() + " " + login.device()));
        }
    }

    @Test
    void loginsExcludeNodesThisMachineAndOtherPorts() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --net python3 -c ''")
                                .start()
                                .waitFor()
                        == 0,
                "needs root and python3");
        try (var node = new Namespace();
                var others = new Namespace()) {
            node.run(
                    "sh",
                    "-ec",
                    "ip link add eth0 up type veth peer name eth0 netns " + others.pid()
                            + "; ip address add 10.0.0.1/24 dev eth0; ip address add fd00::1/64 dev eth0 nodad");
            others.run(
                    "sh",
                    "-ec",
                    "ip link set eth0 up; for a in 10.0.0.2/24 10.0.0.50/24; do ip address add $a dev eth0; done"
                            + "; ip address add fd00::9/64 dev eth0 nodad");
            var server = node.start("python3", "-c", SERVER);
            try (var _ = server.getOutputStream()) {
                assertThat(server.inputReader().readLine()).isEmpty();
                var client = others.start("python3", "-c", CLIENT);
                try (var _ = client.getOutputStream()) {
                    assertThat(client.inputReader().readLine()).isEmpty();
                    var java = Path.of(System.getProperty("java.home"), "bin", "java")
                            .toString();

                    assertThat(node.run(java, "-cp", System.getProperty("java.class.path"), Logins.class.getName())
                                    .lines()
                                    .filter(line -> !line.startsWith("Picked up")))
                            .containsExactlyInAnyOrderElementsOf(List.of(
                                    "10.0.0.50 10.0.0.1 22 eth0",
                                    "10.0.0.50 10.0.0.1 8443 eth0",
                                    "fd00:0:0:0:0:0:0:9 fd00:0:0:0:0:0:0:1 22 eth0"));
                }
            }
        }
    }
}
