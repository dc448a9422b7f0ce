package org.quorate.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.cli.transfer.TestFiles.contents;
import static org.quorate.cli.transfer.TestFiles.quorate;
import static org.quorate.cli.transfer.TestFiles.store;
import static org.quorate.cli.transfer.TestFiles.write;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.launcher.PmxcfsLock;

/** Runs commands on a database that another process writes without SQLite's locks. */
@Tag("slow")
class LiveDatabaseTest {
    private static final int COUNTERS = 50;

    /** Fills more than the first 32 KiB of the log's index, which has room for about 4,000 pages. */
    private static final String LONG_LOG = "write 100";

    @TempDir
    Path root;

    private Path directory() {
        return root.resolve("pve-cluster");
    }

    private Path database() {
        return directory().resolve("config.db");
    }

    /** Runs a command line in which {@code @} stands for the test's directory. */
    private void run(String line) throws Exception {
        quorate(Stream.of(line.split(" "))
                .map(word -> word.replace("@", root + "/"))
                .toArray());
    }

    @BeforeEach
    void install() throws Exception {
        var files = new HashMap<String, String>();
        for (int i = 0; i < COUNTERS; i++) {
            files.put("counter-" + i, "");
        }
        store(database(), files);
        Files.createSymbolicLink(Files.createDirectory(root.resolve("home")).resolve("db"), directory());
        Files.createSymbolicLink(root.resolve("link.db"), database());
        write(root.resolve("source/storage.cfg"), "imported");
        write(root.resolve("cluster.conf"), """
                <cluster name="one" config_version="1">
                  <clusternodes>
                    <clusternode name="127.0.0.1" nodeid="1">
                      <fence><method name="1"><device name="bmc"/></method></fence>
                    </clusternode>
                  </clusternodes>
                  <fencedevices><fencedevice name="bmc" agent="fence_ipmilan" ipaddr="127.0.0.1"/></fencedevices>
                </cluster>
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export --db @pve-cluster/config.db @copy.db",
                "export --db @link.db @copy",
                "export --home @home @copy",
                "import --db @copy.db @pve-cluster/config.db",
                "backup --home @home @copy.tar.gz"
            })
    void aReaderLeavesTheWriterAlone(String command) throws Exception {
        try (var writer = new LocklessWriter(database())) {
            writer.send(LONG_LOG);
            writer.send("write 1");
            var before = contents(directory());
            run(command);
            var after = contents(directory());
            writer.send(LONG_LOG);
            assertThat(after.equals(before)).as("the files are unchanged").isTrue();
        }
    }

    @Test
    void theLogIsFoundThroughALink() throws Exception {
        try (var writer = new LocklessWriter(database())) {
            long version = writer.send("write 3");
            assertThat(Databases.read(root.resolve("link.db")).version()).isEqualTo(version);
        }
    }

    @Test
    void eachReadSeesOneTransactionDespiteCheckpoints() throws Exception {
        try (var writer = new LocklessWriter(database())) {
            long previous = writer.send("churn");
            for (int read = 0; read < 200; read++) {
                var tree = Databases.read(database());
                assertThat(tree.version()).isGreaterThanOrEqualTo(previous);
                assertThat(tree.children(0))
                        .extracting(entry -> new String(entry.content(), UTF_8).strip())
                        .hasSize(COUNTERS)
                        .containsOnly(Long.toString(tree.version()));
                previous = tree.version();
            }
            writer.send("write 1");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            import --db @pve-cluster/config.db @source | false
            import --db @link.db @source               | false
            import --db @link.db @source               | true
            import --home @home @source                | false
            restore --home @home @saved.tar.gz         | false
            pvecm --home @home import @cluster.conf    | false
            pvecm --home @home import @cluster.conf    | true
            """)
    void aWriterIsRefused(String command, boolean hasLockFile) throws Exception {
        run("backup --home @home @saved.tar.gz");
        if (hasLockFile) {
            write(directory().resolve(PmxcfsLock.FILE), "");
        }
        long version;
        try (var writer = new LocklessWriter(database())) {
            assertThatThrownBy(() -> run(command)).hasMessageContainingAll("is in use by", "stop ");
            version = writer.send("write 2");
        }
        assertThat(Databases.read(database()).version()).isEqualTo(version);
    }
}
