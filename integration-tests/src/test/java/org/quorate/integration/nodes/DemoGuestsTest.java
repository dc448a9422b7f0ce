package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.kit.Await;

/** Runs {@code quorate demo --guests} with the real QEMU, and continues with the commands of the guide. */
@Tag("system")
class DemoGuestsTest {
    private static final Program QUORATE = Program.ofDistribution();

    @TempDir
    Path directory;

    @Test
    void aVmMigratesSurvivesItsNodeAndEndsWithTheDemo() throws Exception {
        Requires.programs("qemu-system-x86_64");
        try {
            var tour = run("demo", "--guests", "--no-rest", "--no-mount", "--detach", "--dir", directory.toString());
            assertThat(tour).contains("The VM has kept its memory.");
            var recovered = Pattern.compile("HA booted the VM on (n[13]) ").matcher(tour);
            assertThat(recovered.find()).as(tour).isTrue();
            var host = recovered.group(1);
            assertThat(machines()).isOne();

            on(host, "ha-manager", "crm-command", "node-maintenance", "enable", host);
            Await.untilAsserted(() -> assertThat(on(host, "ha-manager", "status"))
                    .containsPattern("vm:100 \\((?!" + host + ")n., started\\)"));
            on(host, "ha-manager", "crm-command", "node-maintenance", "disable", host);
            Await.untilAsserted(
                    () -> assertThat(on(host, "ha-manager", "status")).contains("vm:100 (" + host + ", started)"));
            on(host, "ha-manager", "remove", "vm:100");

            on(host, "qm", "create", "101", "--memory", "32", "--scsi0", "local:0.001");
            on(host, "qm", "start", "101");
            on(host, "qm", "migrate", "101", "n2", "--online", "--with-local-disks");
            assertThat(on("n2", "qm", "status", "101")).contains("status: running");
            assertThat(directory.resolve("n2/storage/images/101")).isNotEmptyDirectory();
            assertThat(on(host, "pvesm", "list", "local")).doesNotContain("vm-101");
            assertThat(on(host, "qm", "status", "100")).contains("status: running");
        } finally {
            QUORATE.run("demo", "--stop", "--dir", directory.toString());
        }
        Await.untilAsserted(() -> assertThat(machines()).isZero());
    }

    private long machines() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(line -> line.contains("qemu-system") && line.contains(directory.toString()))
                .count();
    }

    private String on(String node, String program, String... arguments) throws Exception {
        var words = new String[arguments.length + 3];
        words[0] = program;
        words[1] = "--home";
        words[2] = directory.resolve(node).toString();
        System.arraycopy(arguments, 0, words, 3, arguments.length);
        return run(words);
    }

    private static String run(String... words) throws Exception {
        var result = QUORATE.run(words);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
