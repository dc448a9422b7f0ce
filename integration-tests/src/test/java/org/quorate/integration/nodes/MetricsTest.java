package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.metrics.Backups;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The endpoints, alert rules and dashboard, with three nodes and Debian's Prometheus. */
@Tag("system")
class MetricsTest {
    private static final Path SHARE = Path.of("../distribution/target/quorate/share/monitoring");
    private static final Program PROMTOOL = new Program(Path.of("promtool"));
    private static final Pattern NAME = Pattern.compile("\\b((?:quorate|ha_cluster|jvm|process)_[a-z_]*[a-z])\\b");

    /** Series that need a device, a watchdog, DRBD, a lock, a replication job, a change of quorum or an hour of uptime. */
    private static final Set<String> CONDITIONAL = Set.of(
            "quorate_peer_authentication_failures_total",
            "quorate_peer_key_mismatch",
            "quorate_witness_up",
            "quorate_witness_voting",
            "quorate_fence_test_success",
            "quorate_fence_test_age_seconds",
            "quorate_watchdog_margin_seconds",
            "quorate_drbd_connected",
            "quorate_drbd_split_brain",
            "quorate_lock_held",
            "quorate_replication_duration_seconds",
            "quorate_replication_failures",
            "quorate_replication_last_sync_timestamp_seconds",
            "quorate_replication_sent_bytes",
            "quorate_store_replica_hash_match",
            "quorate_quorum_seconds_since_change");

    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    @AfterEach
    void closeClient() {
        client.close();
    }

    @Test
    void theAlertRulesFireAsSpecified() throws Exception {
        Requires.programs("promtool");
        var rules = Files.copy(SHARE.resolve("alerts.yml"), directory.resolve("alerts.yml"));
        var tests = Files.copy(Path.of("src/test/monitoring/alerts-test.yml"), directory.resolve("alerts-test.yml"));
        assertSucceeds(PROMTOOL.run("check", "rules", rules.toString()));
        assertSucceeds(PROMTOOL.run("test", "rules", tests.toString()));
    }

    @Test
    void prometheusScrapesANodeThatKeepsRespondingWithoutQuorum() throws Exception {
        Requires.programs("prometheus", "promtool");
        try (var cluster = TestCluster.startWithMetrics(directory.resolve("demo"))) {
            Await.match("metrics: listening on", () -> cluster.log(1));
            var host = find("metrics: listening on http://(\\S+):9664", cluster.log(1));
            var node = "http://" + host + ":9664";
            TestPlugin.of("com.example.metrics", "1.0.0", Backups.class)
                    .write(cluster.home(1).resolve("deploy/metrics.jar"));
            assertSucceeds(cluster.shell(1, "tree:put notes hello"));
            awaitSeries(
                    node,
                    "example_backups{pool=\"fast\"} 3.0",
                    "quorate_quorum_failures_tolerated 1.0",
                    "quorate_link_up{link=\"0\",peer=\"n3\"} 1.0",
                    "quorate_connectivity_asymmetric 0.0",
                    "quorate_store_synced 1.0",
                    "ha_cluster_corosync_ring_errors 0.0");
            Await.match("^ok", () -> get(node + "/readyz").body());

            var text = get(node + "/metrics").body();
            assertThat(value(text, "quorate_store_writes_total{result=\"ok\"}")).isPositive();
            assertThat(value(text, "quorate_store_fsync_seconds_count")).isPositive();
            assertThat(value(text, "quorate_delivery_seconds_count")).isPositive();
            assertThat(value(text, "quorate_membership_forming_seconds_count")).isPositive();
            var scraped = Files.writeString(directory.resolve("scrape.txt"), text);
            assertSucceeds(PROMTOOL.run(scraped.toFile(), "check", "metrics"));
            assertNamesExist(text);
            queryThroughPrometheus(host);
            assertASecondNodeCannotUseThePort(host);

            cluster.end(3);
            awaitSeries(node, "quorate_membership_size 2.0", "quorate_quorum_failures_tolerated 0.0");
            cluster.kill(2);
            awaitSeries(
                    node,
                    "quorate_quorum_quorate 0.0",
                    "quorate_quorum_reason_info{reason=\"too_few_votes\"} 1.0",
                    "quorate_quorum_lost_total 1.0",
                    "quorate_node_reachable{node=\"n2\"} 0.0",
                    "ha_cluster_corosync_quorate 0.0");
            assertThat(cluster.shell(1, "tree:put notes again").exitCode()).isNotZero();
            text = get(node + "/metrics").body();
            assertThat(value(text, "quorate_store_writes_total{result=\"no_quorum\"}"))
                    .isPositive();
            assertThat(value(text, "quorate_token_loss_total")).isPositive();
            assertThat(text).doesNotContainPattern("quorate_metric_source_up.* 0");
            Await.match("\\[-]quorum failed", () -> get(node + "/readyz").body());
            assertThat(get(node + "/readyz").statusCode()).isEqualTo(503);
            assertThat(get(node + "/livez").body()).isEqualTo("ok\n");
        }
    }

    /** The rules and the dashboard use only existing series, and the reference lists exactly those of Quorate. */
    private static void assertNamesExist(String scrape) throws IOException {
        var series = new TreeSet<>(CONDITIONAL);
        series.addAll(names(scrape.replaceAll("(?m)^#.*|\\{.*", "")));
        assertThat(names(Files.readString(SHARE.resolve("alerts.yml")))).isSubsetOf(series);
        assertThat(names(Files.readString(SHARE.resolve("dashboard.json")))).isSubsetOf(series);

        var metrics = new TreeSet<>(CONDITIONAL);
        scrape.lines()
                .filter(line -> line.matches("# TYPE (quorate|ha_cluster)_.*"))
                .forEach(line -> metrics.addAll(names(line)));
        var reference = Files.readString(Path.of("../docs/reference/metrics.md"));
        var rows = reference.substring(0, reference.indexOf("## Not reported")).replaceAll("(?m)^[^|\\n].*", "");
        assertThat(names(rows)).containsExactlyElementsOf(metrics);
    }

    private void queryThroughPrometheus(String host) throws Exception {
        var config = Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 2s}
                rule_files: [%s]
                scrape_configs:
                  - job_name: quorate
                    static_configs: [{targets: ['%s:9664']}]
                """.formatted(
                        SHARE.resolve("alerts.yml").toAbsolutePath(), host));
        var server = new Program(Path.of("prometheus"))
                .start(
                        directory.resolve("prometheus.log"),
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=" + host + ":9665");
        try {
            var api = "http://" + host + ":9665/api/v1/query?query=";
            Await.until("Prometheus has scraped the node", () -> {
                try {
                    return get(api + "quorate_quorum_quorate").body().contains("\"1\"]");
                } catch (ConnectException _) {
                    return false;
                }
            });
            assertThat(dashboardQueries()).isNotEmpty().allSatisfy(query -> {
                var expanded = query.replace("$job", "quorate")
                        .replace("$instance", ".*")
                        .replace("$__rate_interval", "1m");
                var response = get(api + URLEncoder.encode(expanded, StandardCharsets.UTF_8));
                assertThat(response.body()).contains("\"status\":\"success\"");
            });
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private void assertASecondNodeCannotUseThePort(String host) throws Exception {
        var home = Files.createDirectory(directory.resolve("second"));
        var result = Program.ofDistribution().run("node", "--home", home.toString(), "--metrics", host + ":9664");
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(1);
        assertThat(result.output()).contains("--metrics " + host + ":9664: cannot listen: Address already in use");
    }

    private static List<String> dashboardQueries() throws IOException {
        var queries = new ArrayList<String>();
        try (var reader = Json.createReader(new StringReader(Files.readString(SHARE.resolve("dashboard.json"))))) {
            for (var panel : reader.readObject().getJsonArray("panels").getValuesAs(JsonObject.class)) {
                if (panel.containsKey("targets")) {
                    panel.getJsonArray("targets")
                            .getValuesAs(JsonObject.class)
                            .forEach(target -> queries.add(target.getString("expr")));
                }
            }
        }
        return queries;
    }

    private void awaitSeries(String node, String... lines) {
        for (var line : lines) {
            Await.match("\n" + Pattern.quote(line), () -> get(node + "/metrics").body());
        }
    }

    private HttpResponse<String> get(String url) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofMinutes(1));
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static Set<String> names(String text) {
        var names = new TreeSet<String>();
        NAME.matcher(text).results().forEach(match -> names.add(match.group(1)));
        return names;
    }

    private static double value(String scrape, String series) {
        return Double.parseDouble(find("\n" + Pattern.quote(series) + " (\\S+)", scrape));
    }

    private static String find(String regex, String text) {
        var matcher = Pattern.compile(regex).matcher(text);
        assertThat(matcher.find()).as("%s in %s", regex, text).isTrue();
        return matcher.group(1);
    }

    private static void assertSucceeds(Program.Result result) {
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }
}
