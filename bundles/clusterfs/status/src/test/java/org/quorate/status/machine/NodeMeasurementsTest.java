package org.quorate.status.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.node.NodeIdentity;
import org.quorate.status.ClusterStatus;

class NodeMeasurementsTest {
    private static final String KEY = "pve-node-9.0/n1";

    private final TreeMap<String, String> measured = new TreeMap<>();
    private final List<String> maxima = new ArrayList<>();
    private final ClusterStatus status = (ClusterStatus) Proxy.newProxyInstance(
            ClusterStatus.class.getClassLoader(),
            new Class<?>[] {ClusterStatus.class},
            (_, method, words) -> method.getName().equals("put")
                    ? put((String) words[0], (byte[]) words[1])
                    : Optional.ofNullable(measured.get(words[0])));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path proc;

    private Object put(String key, byte[] value) {
        var text = new String(value, UTF_8);
        if (key.equals(ClusterStatus.MAXIMA)) {
            maxima.add(text);
        } else {
            measured.put(key.replaceFirst("^rrd/", ""), text.replaceFirst("\0$", ""));
        }
        return proc;
    }

    /** Guests' time is in that of the programs that run them. */
    private void stat(String times) throws IOException {
        Files.writeString(proc.resolve("stat"), "cpu  " + times + " 7 7\ncpu0 1\ncpu1 1\nintr 1\n");
    }

    @BeforeEach
    void machine() throws IOException {
        Files.writeString(proc.resolve("uptime"), "86400.25 1000.00\n");
        Files.writeString(proc.resolve("loadavg"), "0.50 0.40 0.30 1/100 4711\n");
        Files.writeString(proc.resolve("meminfo"), """
                MemTotal:        4096 kB
                MemFree:          100 kB
                MemAvailable:    1024 kB
                SwapTotal:       2048 kB
                SwapFree:        2048 kB
                """);
        Files.writeString(Files.createDirectory(proc.resolve("net")).resolve("dev"), """
                Inter-|   Receive                 |  Transmit
                    lo: 7 1 0 0 0 0 0 0 7 1 0 0 0 0 0 0
                  eth0: 100 1 0 0 0 0 0 0 200 1 0 0 0 0 0 0
                eth0.5: 9 1 0 0 0 0 0 0 9 1 0 0 0 0 0 0
                enp1s0:30 1 0 0 0 0 0 0 50 1 0 0 0 0 0 0
                 vmbr0: 100 1 0 0 0 0 0 0 200 1 0 0 0 0 0 0
                """);
        stat("100 0 0 900 0 0 0 0");
    }

    private NodeMeasurements start() {
        return new NodeMeasurements(
                status,
                new NodeIdentity(1, "n1.example.org"),
                new Machine(proc, proc),
                () -> Instant.ofEpochSecond(1_800_000_000));
    }

    @Test
    void theColumnsAreThoseThatClientsOfPmxcfsExpect() throws Exception {
        var node = start();
        node.tell();
        assertThat(measured.get(KEY))
                .startsWith("86400::1800000000:0.50:2:0.10000:0.00000:4194304:3145728:2097152:0:")
                .endsWith(":130:250:1048576" + ":U".repeat(6));
        assertThat(String.valueOf(measured.get(KEY)).split(":"))
                .as("two that are not archived, the time, and 19")
                .hasSize(2 + 1 + 19);
        stat("150 0 0 925 25 0 0 0");
        node.tell();
        assertThat(measured.get(KEY)).as("since then").contains(":2:0.50000:0.25000:");
        assertThat(maxima).hasSize(1).first().asString().startsWith("{\"maxcpu\":2,\"maxmem\":4194304,\"maxdisk\":");
    }

    @Test
    void whoMeasuresThisNodeBesideItIsNotTalkedOver() throws Exception {
        var node = start();
        node.tell();
        measured.put(KEY, "of a status daemon");
        node.tell();
        assertThat(measured).containsEntry(KEY, "of a status daemon");
        measured.clear();
        node.tell();
        assertThat(measured).as("the daemon has been silent for minutes").containsKey(KEY);
    }
}
