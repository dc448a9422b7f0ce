package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.launcher.StartException;
import picocli.CommandLine;

class HaSimCommandTest {
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    private void write(String name, String text) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private String run(String... options) throws StartException {
        var command = new HaSimCommand();
        new CommandLine(command)
                .parseArgs(Stream.concat(Stream.of(directory.toString()), Stream.of(options))
                        .toArray(String[]::new));
        var out = new ByteArrayOutputStream();
        command.run(new PrintStream(out, true, UTF_8), new PrintStream(errors, true, UTF_8));
        return out.toString(UTF_8);
    }

    private void writeScenario() throws IOException {
        write("hardware_status", "{\"n1\": {}, \"n2\": {}, \"n3\": {}}");
        write("service_config", "{\"vm:1\": {\"node\": \"n2\", \"state\": \"started\"}, \"vm:2\": {\"node\": \"n3\"}}");
        write("cmdlist", "[[\"power n1 on\", \"power n2 on\", \"power n3 on\"]]");
    }

    @Test
    void ignoresAByteOrderMark() throws IOException, StartException {
        writeScenario();
        var plain = run("--json");
        write("hardware_status", "\uFEFF" + Files.readString(directory.resolve("hardware_status")));
        assertThat(run("--json")).isEqualTo(plain);
    }

    @Test
    void printsThePlacementAsJsonAndContradictionsAsWarnings() throws IOException, StartException {
        writeScenario();
        write("rules_config", """
                resource-affinity: near
                	resources vm:1,vm:2
                	affinity positive
                resource-affinity: far
                	resources vm:1,vm:2
                	affinity negative
                """);
        assertThat(run("--json", "--step", "power n2 off")).isEqualToIgnoringWhitespace("""
                {"services": {"vm:1": {"node": "n1", "state": "started"}, "vm:2": {"node": "n3", "state": "stopped"}}}""");
        assertThat(errors.toString(UTF_8)).contains("resource-affinity:near: the rule 'far' has the opposite affinity");
    }

    @Test
    void startsFromAClusterFileSystem() throws IOException, StartException {
        write("datacenter.cfg", "crs: ha=dynamic\n");
        write("ha/resources.cfg", "vm: 100\n\nocf: web\n\tagent heartbeat:apache\n");
        write("ha/manager_status", "{\"service_status\": {\"ocf:web\": {\"node\": \"c\", \"state\": \"started\"}}}");
        write("nodes/a/qemu-server/100.conf", "memory: 1024\ncores: 2\n");
        write("nodes/b/lxc/200.conf", "memory: 512\n");
        write("nodes/c/lrm_status", "");
        write(".rrd", """
                pve-node-9.0/a:1::1:0:4:0.25:0:4294967296:1073741824
                pve-node-9.0/b:1::1:0:4:0.5:0:4294967296:3221225472
                pve-node-9.0/c:1::1:0:4:0:0:4294967296:1073741824
                pve-vm-9.0/100:1:db:running:0:1:2:0.5:1073741824:1073741824
                """);
        assertThat(run("--step", "power a off"))
                .containsPattern("ocf:web +started +c")
                .containsPattern("vm:100 +recovery from a to c")
                .containsPattern("c +online +2 +25% +50% +25%");
        assertThat(errors.toString(UTF_8)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '>', quoteCharacter = '~', textBlock = """
            cmdlist > [[], ["power n9 on"]] > cmdlist: step 2: 'power n9 on': there is no node 'n9'; the nodes are n1, n2, n3
            cmdlist > [["power n1 up"]] > expected 'power NODE on|off'
            cmdlist > [["explode n1"]] > unknown command; use one of power, network
            cmdlist > [["service vm:7 started"]] > add it first with 'service vm:7 add NODE'
            cmdlist > [["service vm:1 add n1"]] > vm:1 already exists
            cmdlist > ["power n1 on"] > cmdlist: step 1: found "power n1 on"; must be a list of commands
            cmdlist > [[}] > cmdlist: line 1: correct the JSON syntax
            cmdlist > [] [] > cmdlist
            hardware_status > {} > hardware_status: no nodes
            hardware_status > {"n1": {"maxmen": 1}} > hardware_status: n1: unknown key 'maxmen'; use power
            service_config > {"vm:1": {}} > service_config: vm:1: node: missing
            service_config > {"100": {"node": "n1"}} > write TYPE:NAME
            service_config > {"vm:1": {"node": "n1", "state": "on"}} > vm:1: state: found "on"; must be one of started
            service_config > {"vm:1": {"node": "n1", "max_restart": 99}} > 0 to 10
            static_service_stats > {"vm:1": {"maxcpu": -1}} > vm:1: maxcpu: found -1; must be a number
            datacenter.cfg > {"crs": {"ha": "smart"}} > static
            rules_config > node-affinity: a > rules_config: line 1: node-affinity:a:
            manager_status > {"service_status": {"vm:1": {"state": "up"}}} > service_status: vm:1: state: found "up"
            """)
    void namesTheFileThePlaceAndTheRemedy(String file, String text, String message) throws IOException {
        writeScenario();
        write(file, text);
        assertThatThrownBy(this::run)
                .isInstanceOf(StartException.class)
                .hasMessageContaining(directory.resolve(file).toString())
                .hasMessageContaining(message);
    }

    @Test
    void refusesAnyOtherDirectory() {
        assertThatThrownBy(this::run).hasMessageContaining("neither hardware_status nor nodes/ exists");
    }
}
