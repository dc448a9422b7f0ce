package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node as a system service: its notifications and its log, from a standalone start to the stop of a cluster member. */
@Tag("system")
class SystemServiceTest {
    private static final String ADDRESS = "127.91.36.1";
    private static final Program PROGRAM = Program.ofDistribution();

    /** Prints the datagrams of a Unix domain socket, which Java cannot receive. */
    private static final String RECEIVER = """
            import socket, sys
            s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            s.bind(sys.argv[1])
            while True: print(s.recv(65536).decode(), flush=True)
            """;

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        for (var process : processes.reversed()) {
            process.destroy();
            process.onExit().join();
        }
    }

    @Test
    void aNodeReportsItsStateFollowsTheLoggingSectionAndPrintsNothing() throws Exception {
        Requires.mount();
        Requires.programs("python3");
        receive("notify");
        receive("syslog");
        var home = directory.resolve("home").toString();
        var early = PROGRAM.run("wait-quorate", "--home", home, "--timeout", "1");
        assertThat(early.exitCode()).isOne();
        assertThat(early.output()).contains("timed out after 1 s");

        Files.createSymbolicLink(directory.resolve("pve"), Files.createDirectory(directory.resolve("mount")));
        var node = start(home);
        Await.until("the node is ready", () -> lines("notify.out").contains("READY=1"));
        assertThat(directory.resolve("pve/.version")).exists();
        assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/environ")))
                .doesNotContain("NOTIFY_SOCKET");

        var created = PROGRAM.run("pvecm", "--home", home, "create", "service", "--link0", ADDRESS);
        assertThat(created.exitCode()).as(created.output()).isZero();
        var waited = PROGRAM.run("wait-quorate", "--home", home, "--timeout", "60", "--json");
        assertThat(waited.exitCode()).as(waited.output()).isZero();
        assertThat(waited.output()).contains("\"quorate\":true", "\"mounted\":true");
        Await.until(
                "the status names the members",
                () -> lines("notify.out").contains("STATUS=quorate, 1 of 1 votes; members: n1"));
        assertThat(lines("syslog.out"))
                .anyMatch(line -> line.startsWith("<30>quorate[" + node.pid() + "]: node n1 (1) starts"));

        Await.until("the cluster's node is ready", () -> Collections.frequency(lines("notify.out"), "READY=1") == 2);
        int starts = (int) lines("syslog.out").stream()
                .filter(line -> line.contains("node n1 (1) starts"))
                .count();
        assertThat(PROGRAM.run("node", "restart", "--home", home).exitCode()).isZero();
        assertThat(PROGRAM.run("wait-quorate", "--home", home, "--timeout", "60")
                        .exitCode())
                .isZero();
        assertThat(lines("syslog.out"))
                .filteredOn(line -> line.contains("node n1 (1) starts"))
                .hasSizeGreaterThan(starts);
        Await.until(
                "the node is ready again",
                () -> lines("notify.out").lastIndexOf("READY=1")
                        > lines("notify.out").lastIndexOf("RELOADING=1"));

        var shared = directory.resolve("pve/corosync.conf");
        Await.until("the configuration is shared", () -> Files.exists(shared));
        Files.writeString(
                shared,
                Files.readString(shared)
                        .replace("config_version: 1", "config_version: 2")
                        .replace(
                                "to_syslog: yes",
                                "syslog_facility: local0\nto_logfile: yes\nlogfile: "
                                        + directory.resolve("corosync.log")));
        Await.until(
                "the change is in use",
                () -> PROGRAM.run("shell", "--home", home, "-c", "config:status")
                        .output()
                        .contains("version 2 is in use"));

        node.destroy();
        assertThat(node.waitFor()).isZero();
        Await.until(
                "syslog has the last line",
                () -> lines("syslog.out").contains("<134>quorate[" + node.pid() + "]: stopped"));
        assertThat(lines("corosync.log").getLast()).endsWith(" stopped");
        assertThat(lines("notify.out"))
                .contains("WATCHDOG=1")
                .filteredOn(line -> line.matches("(READY|RELOADING|STOPPING)=1"))
                .containsExactly("READY=1", "RELOADING=1", "READY=1", "RELOADING=1", "READY=1", "STOPPING=1");
        assertThat(lines("output")).isEmpty();
        assertThat(lines("home/log/quorate.log"))
                .filteredOn(line -> !line.matches("\\S+ \\S+ INFO +org.quorate..*"))
                .isEmpty();
    }

    private Process start(String home) throws IOException {
        var builder = new ProcessBuilder(
                        PROGRAM.path().toString(),
                        "node",
                        "--home",
                        home,
                        "--name",
                        "n1",
                        "--mount",
                        directory.resolve("pve").toString(),
                        "--rest",
                        ADDRESS + ":0")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().put("NOTIFY_SOCKET", directory.resolve("notify").toString());
        builder.environment()
                .merge("QUORATE_JAVA_OPTS", " -Dquorate.syslog.socket=" + directory.resolve("syslog"), String::concat);
        processes.add(builder.start());
        return processes.getLast();
    }

    private void receive(String name) throws IOException {
        processes.add(new ProcessBuilder(
                        "python3", "-c", RECEIVER, directory.resolve(name).toString())
                .redirectOutput(directory.resolve(name + ".out").toFile())
                .start());
        Await.until("the socket " + name + " exists", () -> Files.exists(directory.resolve(name)));
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file));
    }
}
