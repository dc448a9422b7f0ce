package org.quorate.cli.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.transfer.TestFiles.contents;
import static org.quorate.cli.transfer.TestFiles.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.launcher.FileTrees;

/** Runs the scripts of {@code quorate-pve} with their paths moved below a test root, and with stand-ins for all daemons. */
@Tag("slow")
class ProxmoxScriptsTest {
    private static final String INSTALL = "quorate-pve/preinst install && exec quorate-pve/postinst configure";
    private static final String REMOVE = "quorate-pve/prerm remove && quorate-pve/postrm remove";
    private static final String ACCEPT = "export QUORATE_PVE_ACCEPT_QUORUM_LOSS=yes; ";
    private static final String SWITCH = "usr/lib/quorate-pve/switch";
    private static final String CHECK = "usr/lib/quorate/libexec/check-absence";
    private static final String UPGRADE = "usr/lib/quorate/libexec/upgrade-node";
    private static final String HOLD = "usr/lib/quorate/libexec/hold-clients";
    private static final String DROP_IN = "etc/systemd/system/pve-cluster.service.d/20-quorate-pve.conf";
    private static final List<String> UNITS = List.of("pve-cluster", "corosync", "corosync-qdevice");

    @TempDir
    Path root;

    @BeforeEach
    void createHost() throws Exception {
        for (var directory :
                List.of("etc/systemd/system", "var/log/quorate", "run/systemd/system", "run/pve-cluster")) {
            Files.createDirectories(root.resolve(directory));
        }
        for (var name : List.of("quorate", "quorate-pve")) {
            for (var script : FileTrees.children(Path.of("../packaging", name, "DEBIAN"))) {
                copy(script, name + "/" + script.getFileName());
            }
        }
        copy(Path.of("../packaging/quorate-pve", SWITCH), SWITCH);
        for (var script : List.of(CHECK, UPGRADE, HOLD)) {
            copy(Path.of("../packaging/quorate", script), script);
        }
        copy(Path.of("src/test/resources/org/quorate/cli/packaging/systemctl"), "bin/systemctl");
        for (var path : List.of(
                "bin/corosync",
                "bin/deb-systemd-helper",
                "bin/sync",
                "usr/bin/pveproxy",
                "usr/sbin/corosync",
                "ready",
                "usr/lib/quorate/libexec/releases",
                "usr/lib/quorate/libexec/update-truststore")) {
            program(path, "");
        }
        program("bin/dpkg-query", "exit 1");
        program("bin/deb-systemd-invoke", "echo \"$@\" >&2");
        program("bin/corosync-quorumtool", "[ -e $ROOT/units/corosync.service ] && cat $ROOT/status");
        program(
                "bin/quorate",
                "case $1 in migrate) $ROOT/" + CHECK
                        + " install;; export) cp $3 $4;; wait-quorate) $ROOT/ready;; esac");
        for (var unit : UNITS) {
            write(root.resolve("units/" + unit + ".service"), "originals");
            write(root.resolve("usr/share/quorate-pve/" + unit + ".conf"), unit);
        }
        write(root.resolve("loaded"), "originals");
        write(root.resolve("proc/uptime"), "0.00");
        write(root.resolve("proc/mounts"), "/dev/fuse " + root + "/etc/pve fuse rw 0 0\n");
        program("bin/umount", "");
        write(root.resolve("var/lib/pve-cluster/config.db"), "data");
        cluster(3, 2, "1 1 a (local);2 1 b;3 1 c");
        assertThat(run(0, "quorate/postinst configure")).contains("quorate-pve");
    }

    private void cluster(int nodes, int quorum, String rows) throws IOException {
        for (var directory : List.of("etc/corosync", "etc/pve")) {
            write(root.resolve(directory + "/corosync.conf"), "  node {\n  }\n".repeat(nodes));
        }
        var lines = rows.replace(';', '\n');
        long members = lines.lines().filter(line -> line.matches("[1-9].*")).count();
        write(
                root.resolve("status"),
                "Nodes: %d\nQuorate:  Yes\nExpected votes: %d\nQuorum: %d\n%s\n"
                        .formatted(members, nodes, quorum, lines));
    }

    private void copy(Path script, String path) throws IOException {
        program(
                path,
                Files.readString(script)
                        .replaceAll("(?<![\\w/.])/(?=(etc|var|usr|run|proc)/)", Matcher.quoteReplacement(root + "/")));
    }

    private void program(String path, String body) throws IOException {
        Files.setPosixFilePermissions(
                write(root.resolve(path), "#!/bin/sh\n" + body + "\n"), PosixFilePermissions.fromString("rwx------"));
    }

    /** A build under nohup or in the background ignores signals, which a shell cannot then trap. */
    private String run(int exitCode, String command) throws Exception {
        var builder = new ProcessBuilder("env", "--default-signal=HUP,INT", "sh", "-c", "export SCRIPT=$$; " + command)
                .directory(root.toFile())
                .redirectErrorStream(true);
        builder.environment().put("PATH", root.resolve("bin") + ":/usr/bin:/bin");
        builder.environment().put("ROOT", root.toString());
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    private void assertRuns(String stack) {
        UNITS.forEach(
                unit -> assertThat(root.resolve("units/" + unit + ".service")).hasContent(stack));
        for (var path : List.of(DROP_IN, "var/lib/quorate/db/config.db", "units/quorate.service")) {
            assertThat(Files.exists(root.resolve(path))).as(path).isEqualTo(stack.equals("quorate"));
        }
    }

    @Test
    void purgingBothPackagesLeavesTheOriginalsWithTheCurrentData() throws Exception {
        var configuration = contents(root.resolve("etc"));
        write(root.resolve("var/lib/quorate/db/config.db"), "earlier");
        run(0, INSTALL);
        FileTrees.delete(root.resolve("run/quorate-pve"));
        assertRuns("quorate");
        assertThat(contents(root.resolve("var/lib/quorate"))).containsValue("earlier");
        write(root.resolve("var/lib/quorate/db/config.db"), "later");
        assertThat(run(1, "quorate/prerm remove")).contains("apt remove quorate-pve");

        run(0, REMOVE + " && quorate-pve/postrm purge && quorate/prerm remove && quorate/postrm purge");

        assertRuns("originals");
        assertThat(root.resolve("etc/systemd/system")).isEmptyDirectory();
        assertThat(contents(root.resolve("etc"))).isEqualTo(configuration);
        assertThat(contents(root.resolve("var/lib/pve-cluster")))
                .containsEntry("config.db", "later")
                .containsValue("data");
    }

    @ParameterizedTest
    @CsvSource({
        "ready, exit 1",
        "on-start-quorate, exit 1",
        "on-stop-originals, exit 1",
        "on-daemon-reload-originals, rm $0; exit 1",
        "ready, kill -HUP $SCRIPT",
        "on-stop-originals, kill -INT $SCRIPT",
        "on-start-quorate, kill -TERM $SCRIPT; exit 1"
    })
    void aFailedSwitchIsUndoneAndRepeatedOnlyOnRequest(String hook, String fault) throws Exception {
        program(hook, fault);
        assertThat(run(1, INSTALL)).contains("run again", "switch on", "apt remove quorate-pve");
        assertRuns("originals");
        program(hook, "");
        assertThat(run(0, "quorate-pve/postinst configure")).contains("is not active");
        assertRuns("originals");
        run(0, SWITCH + " on");
        assertRuns("quorate");
    }

    @Test
    void aPowerCutBeforeTheNodeIsReadyDeactivatesAllDropIns() throws Exception {
        program("ready", "kill -KILL $SCRIPT");
        run(137, INSTALL);
        assertRuns("quorate");
        FileTrees.delete(root.resolve("run"));
        assertThat(contents(root.resolve("etc/systemd"))).isEmpty();
    }

    @Test
    void anUpgradeLinksNewDropInsAndKeepsTheQuorum() throws Exception {
        run(0, INSTALL);
        write(root.resolve("usr/share/quorate-pve/new.conf"), "new");
        program("on-stop-quorate", "echo stopped");
        assertThat(run(
                        0,
                        "quorate-pve/prerm upgrade && quorate-pve/preinst upgrade && quorate-pve/postinst configure 1"))
                .isEmpty();
        assertThat(contents(root.resolve("etc/systemd"))).containsValue("new");
        program("on-restart-quorate", "echo restart quorate.service");
        assertThat(run(0, "quorate/postinst configure 1")).isEqualTo("restart quorate.service\n");
        cluster(3, 2, "1 1 a (local);2 1 b");
        assertThat(run(0, "quorate/postinst configure 1"))
                .contains("keeps running")
                .doesNotContain("restart quorate.service");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 1 | 1 | 1 1 a (local)
            1 | 2 | 2 | 1 1 a (local);2 1 b
            0 | 2 | 1 | 1 1 a (local);2 1 b
            1 | 3 | 3 | 1 3 a (local);2 1 b;3 1 c
            0 | 2 | 2 | 1 1 A,V,NMW a (local);2 1 A,V,NMW b;0 1 Qdevice
            0 | 2 | 2 | 1 1 A,NV,NMW a (local);2 1 A,V,NMW b;0 0 Qdevice (votes 1)
            1 | 2 | 2 | 1 1 A,V,NMW a (local);2 1 NR b;0 1 Qdevice
            1 | 2 | 2 | 1 1 A,V,NMW a (local);0 1 Qdevice
            0 | 5 | 3 | 1 1 a (local);2 1 b;3 1 c;4 1 d
            1 | 5 | 3 | Flags: WaitForAll;1 1 a (local);2 1 b;3 1 c;4 1 d
            1 | 7 | 2 | Expected votes: 3;1 1 a (local);2 1 b;3 1 c
            """)
    void theOthersMustKeepQuorum(int exitCode, int nodes, int quorum, String rows) throws Exception {
        cluster(nodes, quorum, rows);
        assertThat(run(exitCode, "quorate-pve/preinst install").contains("lose quorum"))
                .isEqualTo(exitCode == 1);
    }

    @Test
    void aMemberWithoutItsFileSystemDoesNotCount() throws Exception {
        write(root.resolve("etc/pve/.members"), "  \"c\": { \"id\": 3, \"online\": 0}\n");
        assertThat(run(1, INSTALL)).contains("1 of the 2 votes");
    }

    @Test
    void aRejectedConfigurationIsNotHandedToPmxcfs() throws Exception {
        run(0, INSTALL);
        write(root.resolve("etc/pve/corosync.conf"), "invalid");
        assertThat(run(1, REMOVE)).contains("differs");
        assertRuns("quorate");
    }

    private Path prepareUpgrade(String stateOfNewProcess) throws Exception {
        run(0, INSTALL);
        var current = Files.createSymbolicLink(root.resolve("usr/lib/quorate/current"), Path.of("releases/old"));
        program("usr/lib/quorate/libexec/releases", "ln -sfn releases/new " + current);
        program("on-restart-quorate", "echo " + stateOfNewProcess + " >$ROOT/state; echo restarted");
        program("on-stop-quorate", "touch $ROOT/run/pve-cluster/cfs-restart-flag; echo stopped");
        return current;
    }

    @ParameterizedTest
    @CsvSource({"true, restarted", "false, stopped"})
    void aReleaseThatDoesNotStartIsReplacedWithThePreviousOne(boolean holdsClients, String lastStep) throws Exception {
        var current = prepareUpgrade("activating/auto-restart");
        if (holdsClients) {
            program("usr/lib/quorate/releases/old/libexec/hold-clients", "");
        }
        assertThat(run(1, "quorate/postinst configure 1")).contains(lastStep + "\nThe new release", "it has exited");
        assertThat(Files.readSymbolicLink(current)).isEqualTo(Path.of("releases/old"));
    }

    /** The clock advances by a second whenever the script pauses. The old release unmounts, as 0.3.0 does. */
    @ParameterizedTest
    @CsvSource({
        "true, false, 0, has not worked for 25 s",
        "false, false, 0, has not worked for 120 s",
        "true, true, 0, not ready within 120 s",
        "true, false, 30, not ready within 120 s"
    })
    void onlyAReleaseThatHangsIsReplacedBeforeTheWatchdogExpires(
            boolean armed, boolean serves, int cpuPercent, String reason) throws Exception {
        var current = prepareUpgrade("activating/start");
        if (armed) {
            Files.createDirectory(root.resolve("run/watchdog-mux.active"));
        }
        Files.createDirectories(root.resolve("etc/pve/priv/lock"));
        write(root.resolve("etc/pve/.version"), "{}");
        write(root.resolve("proc/7/stat"), "7 (quorate) S 0 0 0 0 0 0 0 0 0 0 0 0 0 0");
        program(
                "on-restart-quorate",
                "echo activating/start >$ROOT/state"
                        + (serves ? "" : "; rm -rf $ROOT/etc/pve/.version $ROOT/etc/pve/priv"));
        program("bin/sleep", """
                now=$(($(cut -d. -f1 $ROOT/proc/uptime) + 1))
                echo $now.00 >$ROOT/proc/uptime
                echo "7 (quorate) S 0 0 0 0 0 0 0 0 0 0 $((now * %d)) 0 0 0" >$ROOT/proc/7/stat
                """.formatted(cpuPercent));
        assertThat(run(1, "quorate/postinst configure 1")).contains(reason);
        assertThat(Files.readSymbolicLink(current)).isEqualTo(Path.of("releases/old"));
        assertThat(Files.exists(root.resolve("etc/pve/priv"))).isEqualTo(serves);
    }

    @ParameterizedTest
    @CsvSource({
        "success, '', 0, true",
        "success, restart, 0, false",
        "signal, '', 0, false",
        "timeout, stop, 0, true",
        "exit-code, '', 44, false",
        "exit-code, '', 45, true"
    })
    void callersWaitOnlyForANodeThatIsLikelyToReturn(String result, String job, int awaySeconds, boolean released)
            throws Exception {
        run(0, INSTALL);
        write(root.resolve("proc/mounts"), "quorate " + root + "/etc/pve fuse.quorate rw 0 0\n");
        write(root.resolve("jobs"), job.isEmpty() ? "" : "7 quorate.service " + job + " running");
        program("bin/umount", "echo unmounted");
        program("bin/systemd-notify", "echo $2");
        var stop = "SERVICE_RESULT=" + result + " " + HOLD + " stopped";
        run(0, stop);
        write(root.resolve("proc/uptime"), awaySeconds + ".00");
        assertThat(run(0, stop).endsWith("unmounted\nFDNAME=mount\nFDNAME=socket\n"))
                .isEqualTo(released);
        assertThat(run(0, HOLD + " started; echo >jobs; SERVICE_RESULT=signal " + HOLD + " stopped"))
                .isEmpty();
    }

    @Test
    void strayFilesBlockNeitherStack() throws Exception {
        for (var command : List.of(INSTALL, REMOVE)) {
            // A program writes one more while the first attempt fails.
            for (var stack : List.of("quorate", "originals")) {
                program("on-start-" + stack, "rm $0; echo late >$ROOT/etc/pve/late; exit 1");
            }
            write(root.resolve("etc/pve/nodes/a/early"), "early");
            write(root.resolve("proc/mounts"), "");
            assertThat(run(0, command)).contains("while it was not mounted");
            assertThat(root.resolve("etc/pve")).isEmptyDirectory();
            assertThat(contents(root.resolve("var/lib/pve-cluster/backup")).values())
                    .contains("early", "late\n");
        }
        assertRuns("originals");
    }

    @Test
    void onlyAStandaloneHostNeedsNoQuorum() throws Exception {
        write(root.resolve("status"), "Quorate: No");
        assertThat(run(1, ACCEPT + INSTALL)).contains("not quorate");
        Files.delete(root.resolve("etc/pve/corosync.conf"));
        run(0, INSTALL);
    }

    @Test
    void twoNodesNeedTheOverrideAndIdleHa() throws Exception {
        cluster(2, 2, "1 1 a (local);2 1 b");
        for (var command : List.of(INSTALL, REMOVE)) {
            var lock = Files.createDirectories(root.resolve("etc/pve/priv/lock/ha_agent_b_lock"));
            assertThat(run(1, command)).contains("QUORATE_PVE_ACCEPT_QUORUM_LOSS=yes");
            assertThat(run(1, ACCEPT + command)).contains("HA is active (ha_agent_b_lock)");
            Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
            run(0, ACCEPT + command);
            Files.delete(lock);
        }
        assertRuns("originals");
    }

    @Test
    void anArmedWatchdogPermitsOnlyTheRemovalOfABrokenNode() throws Exception {
        run(0, INSTALL);
        Files.createDirectory(root.resolve("run/watchdog-mux.active"));
        assertThat(run(1, ACCEPT + REMOVE)).contains("watchdog is armed");
        program("bin/quorate", "exit 127");
        run(0, "rm units/corosync.service units/pve-cluster.service && " + REMOVE);
        assertRuns("originals");
        assertThat(run(1, CHECK + " install")).contains("watchdog is armed");
    }

    @ParameterizedTest
    @CsvSource({"bin/corosync, corosync rejects", "on-start-originals, has returned to Quorate"})
    void quorateStaysIfTheOriginalsCannotRun(String failing, String message) throws Exception {
        run(0, INSTALL);
        program(failing, "exit 1");
        assertThat(run(1, REMOVE)).contains(message);
        assertRuns("quorate");
    }
}
