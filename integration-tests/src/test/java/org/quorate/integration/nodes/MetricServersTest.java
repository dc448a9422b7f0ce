package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** One node sends its measurements to real Graphite and InfluxDB servers, and serves their history. */
@Tag("system")
class MetricServersTest {
    private static final String SERVERS = "127.91.190.2";
    private static final String API = "127.91.190.1:8006";
    private static final List<Process> PROCESSES = new ArrayList<>();

    @TempDir
    static Path directory;

    @BeforeAll
    static void start() throws Exception {
        Requires.programs("influxd", "carbon-cache", "curl");
        var influx = Files.writeString(directory.resolve("influxdb.conf"), """
                reporting-enabled = false
                bind-address = "%2$s:8088"
                [meta]
                dir = "%1$s/meta"
                [data]
                dir = "%1$s/data"
                wal-dir = "%1$s/wal"
                [http]
                bind-address = "%2$s:8086"
                [[udp]]
                enabled = true
                bind-address = "%2$s:8089"
                database = "proxmox"
                """.formatted(directory, SERVERS));
        Files.writeString(directory.resolve("storage-schemas.conf"), "[all]\npattern = .*\nretentions = 10s:1h\n");
        var carbon = Files.writeString(directory.resolve("carbon.conf"), """
                [cache]
                STORAGE_DIR = %1$s
                CONF_DIR = %1$s
                LOCAL_DATA_DIR = %1$s/whisper
                LINE_RECEIVER_INTERFACE = %2$s
                LINE_RECEIVER_PORT = 2003
                PICKLE_RECEIVER_PORT = 0
                CACHE_QUERY_INTERFACE = %2$s
                ENABLE_TAGS = False
                """.formatted(directory, SERVERS));
        launch("influxd", "-config", influx.toString());
        launch("carbon-cache", "--config=" + carbon, "--nodaemon", "start");
        PROCESSES.add(Program.ofDistribution()
                .start(directory.resolve("node.log"), "node", "--home", home(), "--name", "n1", "--rest", API));
        Await.until("the node accepts writes", () -> put("status.cfg", """
                graphite: carbon
                    server %1$s
                    proto tcp

                influxdb: influx
                    server %1$s
                    prot udp

                graphite: down
                    server %1$s
                    port 2999
                    proto tcp
                """.formatted(SERVERS)));
        assertThat(put("user.cfg", "user:root@pam:1:0:::::\ntoken:root@pam!test:0:0::\n"))
                .isTrue();
        Await.until("the token is stored", () -> put("priv/token.cfg", "root@pam!test secret\n"));
    }

    @AfterAll
    static void stop() {
        PROCESSES.forEach(Process::destroy);
        PROCESSES.forEach(process -> process.onExit().join());
    }

    private static String home() {
        return directory.resolve("home").toString();
    }

    private static void launch(String... command) throws IOException {
        PROCESSES.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command[0] + ".log").toFile())
                .start());
    }

    private static boolean put(String path, String text) throws IOException, InterruptedException {
        var input = Files.writeString(directory.resolve("input"), text).toFile();
        return Program.ofDistribution()
                        .run(input, "shell", "--home", home(), "-c", "tree:put " + path)
                        .exitCode()
                == 0;
    }

    private static JsonArray rows(String path) {
        var reply = Command.of(
                        "curl",
                        "-sSk",
                        "--noproxy",
                        "*",
                        "-H",
                        "Authorization: PVEAPIToken=root@pam!test=secret",
                        "https://" + API + "/api2/json/nodes/n1/" + path)
                .run()
                .output();
        try (var reader = Json.createReader(new StringReader(reply))) {
            return reader.readObject().getJsonArray("data");
        }
    }

    @Test
    void bothServersStoreTheMeasurementsDespiteAnUnreachableOne() {
        Await.match(
                "\"n1\",[1-9][0-9]+",
                () -> Command.of(
                                "curl",
                                "-s",
                                "--noproxy",
                                "*",
                                "http://" + SERVERS + ":8086/query?db=proxmox&q=select+host,memtotal+from+memory")
                        .run()
                        .output());
        Await.until(
                "Graphite has the load",
                () -> Files.exists(directory.resolve("whisper/proxmox/nodes/n1/cpustat/avg15.wsp")));
        for (var problem : List.of("status.cfg: line 7: .*unknown key 'prot'", "cannot send to metric server down")) {
            Await.match(problem, () -> Files.readString(Path.of(home(), "log/quorate.log")));
        }
    }

    @Test
    void eachTimeFrameHasItsRows() {
        Await.until(
                "the API returns an hour", () -> rows("rrddata?timeframe=hour").size() == 60);
        assertThat(rows("qemu/100/rrddata?timeframe=week&cf=MAX")).hasSize(336);
    }

    /** The first minute must end. */
    @Test
    void theHistoryHasTheMeasurements() {
        Await.within(
                Duration.ofMinutes(3),
                "a row has values",
                () -> rows("rrddata?timeframe=hour").stream()
                        .anyMatch(row ->
                                row.asJsonObject().keySet().containsAll(List.of("cpu", "memtotal", "memavailable"))));
    }
}
