package org.quorate.firewall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.firewall.rules.Sites.ENABLED;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.firewall.rules.Compiler;
import org.quorate.firewall.rules.Sites;

/** Sends real packets from one network namespace to a node's rules in another. */
@Tag("system")
class PacketsTest {
    private static final String SERVER = """
            import select, socket, sys
            sockets = []
            for port in 22, 53, 80, 443, 5403, 5405, 6000, 8443, 10000, 60000:
                sockets.append(socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True, backlog=99))
                for address in sys.argv[1:]:
                    sockets.append(socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM))
                    sockets[-1].bind((address, port))
            print(flush=True)
            while sys.stdin not in (ready := select.select(sockets + [sys.stdin], [], [])[0]):
                for s in ready:
                    s.accept()[0].close() if s.type == socket.SOCK_STREAM else s.sendto(*s.recvfrom(9))
            """;

    /** Prints each argument, {@code PROTOCOL FROM TO PORT}, with the result. Retries, because a new link may not be ready. */
    private static final String CLIENT = """
            import concurrent.futures, socket, sys
            def probe(line):
                protocol, source, target, port, expected = line.split()
                kind = socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM
                result = "dropped"
                for _ in range(1 if expected == "dropped" else 30):
                    with socket.socket(socket.AF_INET6 if ":" in source else socket.AF_INET, kind) as s:
                        s.settimeout(0.4)
                        s.bind((source, 0))
                        try:
                            s.connect((target, int(port)))
                            if protocol == "udp":
                                s.send(b"x")
                                s.recv(9)
                            result = "open"
                        except ConnectionRefusedError:
                            result = "rejected"
                        except (TimeoutError, PermissionError):
                            continue
                        break
                return " ".join([protocol, source, target, port, result])
            print(*concurrent.futures.ThreadPoolExecutor(30).map(probe, sys.argv[1].splitlines()), sep="\\n")
            """;

    @TempDir
    static Path directory;

    private static final List<AutoCloseable> STARTED = new ArrayList<>();
    private static Namespace node;
    private static Namespace others;
    private static Nft nft;

    @BeforeAll
    static void connect() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare --net nft list tables && python3 -c ''")
                                .start()
                                .waitFor()
                        == 0,
                "needs root, nft and python3");
        node = new Namespace();
        STARTED.add(node);
        others = new Namespace();
        STARTED.add(others);
        node.run(
                "ip",
                "link",
                "add",
                "eth0",
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                Long.toString(others.pid()));
        serve(node, "10.0.0.1", "fd00::1");
        serve(others, "10.0.0.2", "10.0.0.50", "192.0.2.9", "192.0.2.200", "fd00::2", "fd00::9");
        nft = new Nft(directory, node.prefix());
    }

    private static void serve(Namespace namespace, String... addresses) throws Exception {
        for (var address : addresses) {
            namespace.run(
                    "sh",
                    "-c",
                    "ip address add " + address + (address.contains(":") ? "/64 nodad" : "/24") + " dev eth0");
        }
        namespace.run("sh", "-c", "ip link set eth0 up && ip route add default dev eth0");
        var server = namespace.start(Stream.concat(Stream.of("python3", "-c", SERVER), Stream.of(addresses))
                .toArray(String[]::new));
        STARTED.add(server::destroyForcibly);
        assertThat(server.getInputStream().read()).as("the server listens").isEqualTo('\n');
    }

    @AfterAll
    static void stop() throws Exception {
        for (var started : STARTED) {
            started.close();
        }
    }

    private static void load(String cluster, String host) throws Exception {
        var compiler = new Compiler(Sites.site(), cluster);
        nft.load(Compiler.delete(Compiler.HOST_TABLE) + compiler.host(host).table());
        assertThat(compiler.problems()).isEmpty();
    }

    private static void expect(Namespace sender, String probes) throws Exception {
        assertThat(sender.run("python3", "-c", CLIENT, probes)).isEqualTo(probes);
    }

    @Test
    void rulesDecideInOrder() throws Exception {
        load(ENABLED + """
                [ALIASES]
                office 192.0.2.0/24
                [IPSET staff]
                office
                !192.0.2.128/25
                fd00::9
                [IPSET management]
                192.0.2.200
                [group web]
                IN Web(ACCEPT) -source +staff
                [RULES]
                GROUP web -i eth0
                IN DNS(ACCEPT) -source office
                """, "[RULES]\nIN HTTPS(REJECT)\nIN DNS(REJECT) -source 192.0.2.200");

        expect(others, """
                tcp 192.0.2.9 10.0.0.1 80 open
                tcp fd00::9 fd00::1 80 open
                tcp 192.0.2.200 10.0.0.1 80 dropped
                tcp 192.0.2.9 10.0.0.1 443 rejected
                udp 192.0.2.9 10.0.0.1 53 open
                udp 192.0.2.200 10.0.0.1 53 rejected
                udp fd00::9 fd00::1 53 dropped
                tcp 192.0.2.200 10.0.0.1 22 open
                tcp 10.0.0.50 10.0.0.1 22 open
                tcp 192.0.2.9 10.0.0.1 22 dropped
                udp 10.0.0.50 10.0.0.1 5405 dropped
                """);
        expect(node, "tcp 10.0.0.1 192.0.2.9 80 open\n");
    }

    @Test
    void noRuleBlocksTheCluster() throws Exception {
        load(ENABLED + "[IPSET blacklist]\n0.0.0.0/0\n::/0\n", "[RULES]\nIN DROP\nOUT DROP");
        node.run("ip", "neighbor", "flush", "all");

        expect(others, """
                udp 10.0.0.2 10.0.0.1 5405 open
                udp fd00::2 fd00::1 6000 open
                tcp 10.0.0.2 10.0.0.1 8443 open
                tcp 10.0.0.2 10.0.0.1 60000 open
                tcp 10.0.0.2 10.0.0.1 22 dropped
                tcp 10.0.0.50 10.0.0.1 8443 dropped
                """);
        expect(node, """
                udp 10.0.0.1 10.0.0.2 5405 open
                udp fd00::1 fd00::2 6000 open
                tcp 10.0.0.1 192.0.2.9 5403 open
                tcp 10.0.0.1 192.0.2.9 80 dropped
                """);
    }

    @Test
    void aFailedLoadKeepsTheRules() throws Exception {
        load(ENABLED, "");

        assertThatThrownBy(() -> nft.load(Compiler.delete(Compiler.HOST_TABLE) + "delete table inet absent\n"))
                .hasMessageStartingWith("nft failed");

        assertThat(nft.tables()).containsExactly(Compiler.HOST_TABLE);
    }

    @Test
    void theKernelAcceptsEveryKindOfStatement() throws Exception {
        var many = IntStream.range(0, 2000)
                .mapToObj(i -> "10.%d.%d.1\n2001:db8:%x::/64\n".formatted(1 + i / 250, i % 250, i))
                .collect(Collectors.joining());
        load(ENABLED + "policy_in: REJECT\nlog_ratelimit: rate=5/minute\n[IPSET blacklist]\n" + many, """
                [OPTIONS]
                tcpflags: 1
                log_level_in: warning
                [RULES]
                IN Ping(ACCEPT) -log debug
                IN IPsecnat(ACCEPT)
                IN NeighborDiscovery(ACCEPT)
                IN ACCEPT -p icmp -icmp-type port-unreachable -source 10.0.0.1-10.0.0.77
                IN ACCEPT -p sctp -sport 0:10,5:20,7,7 -dport 1:1
                OUT REJECT -p 0 -dest ::/0,::1 -i a.b-c
                """);

        assertThat(node.run("nft", "list", "ruleset")).contains("10.8.249.1", "host.fw:10");
    }

    @Test
    void everyMacroLoadsAndOptionsRestrictOne() throws Exception {
        var macros = Compiler.macros().keySet().stream()
                .map(name -> "OUT " + name + "(DROP)\n")
                .collect(Collectors.joining());
        load(ENABLED + "policy_in: ACCEPT\n[RULES]\n" + macros, """
                [RULES]
                IN Webmin(DROP)
                IN SSH(DROP) -p tcp
                IN DNS(DROP) -p udp
                IN DROP -p icmp -icmp-type address-mask-request
                IN DROP -p etherip
                """);

        expect(others, """
                tcp 192.0.2.9 10.0.0.1 10000 dropped
                tcp 192.0.2.9 10.0.0.1 22 dropped
                udp 192.0.2.9 10.0.0.1 53 dropped
                tcp 192.0.2.9 10.0.0.1 53 open
                """);
        assertThat(node.run("nft", "--numeric", "list", "ruleset")).contains("icmp type 17", "l4proto 97");
    }
}
