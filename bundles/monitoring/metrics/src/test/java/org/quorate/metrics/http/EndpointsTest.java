package org.quorate.metrics.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.health.CheckResult;
import org.quorate.health.ClusterFinding;
import org.quorate.health.Finding;
import org.quorate.health.Health;
import org.quorate.health.Severity;
import org.quorate.metrics.scrape.Scraper;

@Tag("slow")
class EndpointsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Health HEALTH = new Health() {
        @Override
        public List<CheckResult> local() {
            return List.of(
                    check("links", Health.READY, Finding.ofNode(Severity.WARNING, "link 1\nis down", "repair it")),
                    check("quorum", Health.READY, Finding.ofNode(Severity.CRITICAL, "no quorum", "start nodes")),
                    check("ring", Health.LIVE));
        }

        @Override
        public List<ClusterFinding> cluster() {
            return List.of();
        }
    };

    private static CheckResult check(String name, String tag, Finding... findings) {
        return new CheckResult(name, Set.of(tag), List.of(findings), false);
    }

    private static BoundedServer start(String listen, Duration timeout) throws IOException {
        return BoundedServer.start(listen, timeout, new Endpoints(new Scraper(LONG), () -> HEALTH));
    }

    private static Reply request(BoundedServer server, String method, String path) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + server.address().getPort() + path))
                    .method(method, HttpRequest.BodyPublishers.noBody());
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Reply(response.statusCode(), response.body());
        }
    }

    @Test
    void onlyACriticalFindingOfAnIncludedCheckFails() {
        assertThat(HealthReport.of(HEALTH, Health.READY, null)).isEqualTo(new Reply(503, """
                [+]links ok
                   warning: link 1 is down
                [-]quorum failed
                   critical: no quorum
                readyz check failed
                """));
        assertThat(HealthReport.of(HEALTH, Health.READY, "exclude=quorum")).isEqualTo(new Reply(200, "ok\n"));
        assertThat(HealthReport.of(HEALTH, Health.READY, "exclude=quorum&verbose&exclude=links"))
                .isEqualTo(new Reply(200, "[+]links excluded\n[+]quorum excluded\nreadyz check passed\n"));
    }

    @Test
    void mistakesAreReportedAndMissingChecksDoNotPass() {
        assertThat(HealthReport.of(HEALTH, Health.LIVE, "exclude=rnig").text()).contains("no check", "rnig");
        assertThat(HealthReport.of(HEALTH, Health.LIVE, "exlude=ring").status()).isEqualTo(400);
        assertThat(HealthReport.of(null, Health.LIVE, null).status()).isEqualTo(503);
    }

    @Test
    void routesRequests() throws Exception {
        try (var server = start("127.0.0.1:0", LONG)) {
            assertThat(request(server, "GET", "/livez")).isEqualTo(new Reply(200, "ok\n"));
            assertThat(request(server, "HEAD", "/readyz")).isEqualTo(new Reply(503, ""));
            assertThat(request(server, "GET", "/metrics").text()).contains("process_cpu_seconds_total");
            assertThat(request(server, "GET", "/").status()).isEqualTo(404);
            assertThat(request(server, "POST", "/metrics").status()).isEqualTo(405);
        }
    }

    @Test
    void refusesAPortInUseAndAnInvalidAddress() throws Exception {
        try (var server = start("127.0.0.1:0", LONG)) {
            assertThatThrownBy(() -> start("127.0.0.1:" + server.address().getPort(), LONG))
                    .isInstanceOf(BindException.class);
        }
        assertThatThrownBy(() -> start("127.0.0.1:70000", LONG)).hasMessageContaining("0 to 65535");
    }

    @Test
    void closesMoreUnfinishedRequestsThanItHasThreads() throws Exception {
        var clients = new ArrayList<Socket>();
        try (var server = start("127.0.0.1:0", Duration.ofSeconds(2))) {
            for (int i = 0; i < 2 * BoundedServer.MAX_THREADS; i++) {
                var client = new Socket(
                        server.address().getAddress(), server.address().getPort());
                clients.add(client);
                client.setSoTimeout((int) LONG.toMillis());
                client.getOutputStream().write("GET /livez HT".getBytes(StandardCharsets.US_ASCII));
            }
            for (var client : clients) {
                assertThat(isClosedByServer(client)).isTrue();
            }
            assertThat(request(server, "GET", "/livez").status()).isEqualTo(200);
        } finally {
            for (var client : clients) {
                client.close();
            }
        }
    }

    private static boolean isClosedByServer(Socket client) throws IOException {
        try {
            return client.getInputStream().read() < 0;
        } catch (SocketException _) {
            return true; // reset, because the request was not read
        }
    }
}
