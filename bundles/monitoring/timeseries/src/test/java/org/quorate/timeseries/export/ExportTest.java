package org.quorate.timeseries.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Storage;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.timeseries.measurement.Measurement;

class ExportTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @TempDir
    Path proc;

    private static StatusConfig parse(String text) {
        return StatusConfig.parse(text.getBytes(UTF_8));
    }

    private static MetricServer server(String type, int port, String keys) {
        var config = parse(type + ": a\n server 127.0.0.1\n port " + port + "\n" + keys);
        assertThat(config.problems()).isEmpty();
        return config.servers().getFirst();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "graphite:\n\tserver g\n",
                "\uFEFFgraphite: \r\n# note\r\n  server g",
                "graphite: graphite\n\tserver\tg\n"
            })
    void readsOrdinaryVariations(String text) {
        assertThat(parse(text))
                .isEqualTo(parse("graphite: graphite\n server g\n port 2003\n proto udp\n path proxmox\n"));
        assertThat(parse(text).servers()).hasSize(1);
    }

    @Test
    void reportsEachProblemAndKeepsTheRest() {
        var config = parse("""
                opentelemetry: o
                    server o

                graphite: g
                    server g
                    port 70000
                    bucket b

                influxdb: nowhere
                    port 8089

                influxdb: off
                    server i
                    disable
                """);
        assertThat(config.problems()).extracting(FormatProblem::line).containsExactly(1, 6, 7, 9);
        assertThat(config.servers()).extracting(MetricServer::port).containsExactly(2003);
    }

    @Test
    void namesTheValuesOfANode() throws IOException {
        Files.writeString(proc.resolve("loadavg"), "0.50 0.40 0.30 1/100 4711\n");
        Files.writeString(
                Files.createDirectory(proc.resolve("net")).resolve("dev"),
                "Inter-| Receive\n eth0.5: 100 1 0 0 0 0 0 0 200 1\n");
        var measurement =
                Measurement.all(Map.of("pve-node-9.0/n1", "9::1:0.50:2:0.1:0.0:17179869184:1024:0:0:50:20:U"));
        var points = new NodePoints("n1", proc).ofNode(measurement.getFirst());
        assertThat(LineFormats.graphite("proxmox", points, 7))
                .contains(
                        "proxmox.nodes.n1.uptime 9 7\n",
                        "proxmox.nodes.n1.memory.memtotal 17179869184 7\n",
                        "proxmox.nodes.n1.blockstat.bfree 30 7\n",
                        "proxmox.nodes.n1.nics.eth0-5.transmit 200 7\n");
        assertThat(LineFormats.influx(points, 7))
                .contains(
                        "system,host=n1,object=nodes uptime=9 7000000000\n",
                        "cpustat,host=n1,object=nodes avg1=0.5,avg15=0.3,avg5=0.4,cpu=0.1,cpus=2,wait=0 7000000000\n",
                        "nics,host=n1,instance=eth0.5,object=nodes receive=100,transmit=200 7000000000\n");
    }

    @Test
    void theNameOfAGuestStaysText() {
        var own = new NodePoints("n1", proc);
        var guest = new Guest(
                100,
                "qemu",
                "n1",
                "running",
                Optional.of("a b,\"c\\\n"),
                Optional.of(false),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of("maxcpu", 2L));
        var points = List.of(
                own.ofGuest(guest),
                own.ofStorage(
                        new Storage("local", "n1", "dir", "iso", false, true, Map.of("maxdisk", 8L, "disk", 3L))));
        assertThat(LineFormats.influx(points, 7).getFirst())
                .isEqualTo(
                        "system,host=a\\ b\\,\"c__,nodename=n1,object=qemu,vmid=100 cpus=2,name=\"a b,\\\"c\\\\ \",status=\"running\",template=0 7000000000\n");
        assertThat(LineFormats.graphite("p", points, 7))
                .contains("p.qemu.100.cpus 2 7\n", "p.storages.n1.local.avail 5 7\n")
                .noneMatch(line -> line.contains("template") || line.contains("running"));
    }

    @Test
    void datagramsHoldWholeLinesWithinTheMtu() throws Exception {
        var line = "x".repeat(99) + "\n";
        try (var socket = new DatagramSocket(0, LOOPBACK)) {
            socket.setSoTimeout(30_000);
            Delivery.send(
                    server("influxdb", socket.getLocalPort(), " mtu 549\n"),
                    Optional.empty(),
                    Collections.nCopies(6, line));
            for (int lines : new int[] {4, 2}) {
                var packet = new DatagramPacket(new byte[2000], 2000);
                socket.receive(packet);
                assertThat(new String(packet.getData(), 0, packet.getLength(), UTF_8))
                        .isEqualTo(line.repeat(lines));
            }
        }
    }

    @Test
    void sendsToGraphiteOverTcp() throws Exception {
        try (var listener = new ServerSocket(0, 1, LOOPBACK)) {
            Delivery.send(
                    server("graphite", listener.getLocalPort(), " proto tcp\n"),
                    Optional.empty(),
                    List.of("a 1 2\n", "b 1 2\n"));
            try (var socket = listener.accept()) {
                assertThat(socket.getInputStream()).hasContent("a 1 2\nb 1 2\n");
            }
        }
    }

    @Test
    void postsToInfluxDbWithItsToken() throws Exception {
        var requests = new CopyOnWriteArrayList<String>();
        var http = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", exchange -> {
            var token = exchange.getRequestHeaders().getFirst("Authorization");
            requests.add(exchange.getRequestURI() + " " + token + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(token == null ? 401 : 204, -1);
            exchange.close();
        });
        http.start();
        try {
            var server = server(
                    "influxdb",
                    http.getAddress().getPort(),
                    " influxdbproto http\n organization a&b\n api-path-prefix /db/\n timeout 30\n");
            Delivery.send(server, Optional.of("secret"), List.of("m v=1 2\n"));
            assertThat(requests).containsExactly("/db/api/v2/write?org=a%26b&bucket=proxmox Token secret m v=1 2\n");
            assertThatThrownBy(() -> Delivery.send(server, Optional.empty(), List.of("m v=1 2\n")))
                    .hasMessage("HTTP status 401");
            assertThatThrownBy(() -> Delivery.send(server, Optional.of("two\nlines"), List.of("m v=1 2\n")))
                    .hasMessageContaining("token file")
                    .hasMessageNotContaining("lines");
        } finally {
            http.stop(0);
        }
    }

    @Test
    void anInvisibleCharacterInANameIsReported() {
        assertThat(parse("influxdb: a\u00a0\n server h\n bucket b\u00a0\n").problems())
                .allSatisfy(problem -> assertThat(problem.message()).contains("remove the invisible character U+00A0"))
                .extracting(problem -> problem.line())
                .containsExactly(1, 3);
    }
}
