package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Main;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.CreateRequest;
import org.quorate.provisioning.Link;
import org.quorate.provisioning.NodeSpec;
import org.quorate.provisioning.RequestCodec;

/** {@code pvecm create} and the worker, on the home of a stopped node. */
class CreateCommandTest {
    @TempDir
    Path directory;

    private int pvecm(String home, String line) throws StartException {
        var arguments = new ArrayList<>(
                List.of("pvecm", "--home", directory.resolve(home).toString()));
        arguments.addAll(List.of(line.split(" ")));
        return Main.run(arguments);
    }

    @Test
    void theWorkerAndTheCommandWriteTheSameConfiguration() throws Exception {
        assertThat(pvecm(
                        "cli",
                        "create c --name n1 -nodeid 7 --votes=2 --link1 127.0.0.1,priority=5 --token-coefficient 650"))
                .isZero();
        var node = new NodeSpec(
                Optional.of("n1"), OptionalInt.of(7), 2, new TreeMap<>(Map.of(1, new Link("127.0.0.1", 5))));
        var input = System.in;
        System.setIn(new ByteArrayInputStream(RequestCodec.encode(new CreateRequest("c", node, 650, "passive"))
                .getBytes(StandardCharsets.UTF_8)));
        try {
            assertThat(pvecm("worker", RequestCodec.WORKER_COMMAND)).isZero();
        } finally {
            System.setIn(input);
        }
        assertThat(directory.resolve("worker/etc/corosync.conf"))
                .hasSameTextualContentAs(directory.resolve("cli/etc/corosync.conf"))
                .content()
                .contains(
                        "nodeid: 7",
                        "quorum_votes: 2",
                        "ring1_addr: 127.0.0.1",
                        "knet_link_priority: 5",
                        "token_coefficient: 650");
    }

    @Test
    void aHostNameIsStoredAsItsAddress() throws Exception {
        assertThat(pvecm("home", "create c --name n1 --link0 localhost,priority=5"))
                .isZero();
        assertThat(directory.resolve("home/etc/corosync.conf"))
                .content()
                .contains("ring0_addr: 127.0.0.1", "knet_link_priority: 5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "create --link0 127.0.0.1 | NAME is missing",
                "create a_b --link0 127.0.0.1 | at most 15",
                "create c --link0 127.0.0.1 --votes 0 | from 1 to 65535",
                "create c --link0 127.0.0.1 --votes x | --votes",
                "create c --link0 127.0.0.1 --nodeid 0 | from 1 to 65535",
                "create c --link0 127.0.0.1,priority=256 | from 0 to 255",
                "create c --link0 a,b | must be ADDRESS",
                "leave n2 | pvecm delnode"
            })
    void invalidArgumentsExitWithOneAndChangeNothing(String line, String message) {
        assertThatThrownBy(() -> pvecm("home", line + " --name n1"))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isOne());
        assertThat(directory).isEmptyDirectory();
    }
}
