package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;
import org.quorate.integration.nodes.Program;
import org.quorate.integration.nodes.Requires;

/**
 * {@code quorate migrate} on one of two real corosync nodes, in the packaged layout. systemctl is a stand-in, and pmxcfs is only a
 * database in its schema whose last change is still in SQLite's log.
 */
@Tag("system")
@Tag("safety")
class MigrationTest {
    private static final Program QUORATE = Program.ofDistribution();
    private static final Path SYSTEMCTL =
            Path.of("../distribution/cli/src/test/resources/org/quorate/cli/migrate/systemctl");
    private static final String DATABASE = """
            import os, sqlite3, sys
            db = sqlite3.connect(sys.argv[1], isolation_level=None)
            db.executescript('''
                PRAGMA journal_mode=WAL;
                CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL,
                    writer INTEGER NOT NULL, mtime INTEGER NOT NULL, type INTEGER NOT NULL, name TEXT NOT NULL, data BLOB);
                INSERT INTO tree VALUES (0, 0, 3, 1, 1700000000, 4, '__version__', NULL), (2, 0, 3, 1, 1700000000, 8, 'notes', x'00');
                PRAGMA wal_checkpoint(TRUNCATE);
                UPDATE tree SET version = 4, data = CASE inode WHEN 2 THEN CAST('only in the log' AS BLOB) END;
            ''')
            os._exit(0)
            """;

    @TempDir
    Path root;

    private Path write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }

    private void configure(Network network, String directory, String state) throws IOException {
        write(directory + "/authkey", "k".repeat(256));
        write(directory + "/corosync.conf", """
                totem {
                  version: 2
                  cluster_name: migrating
                  config_version: 1
                  secauth: on
                  keyfile: %s
                }
                nodelist {
                  node {
                    name: n1
                    nodeid: 1
                    ring0_addr: %s
                  }
                  node {
                    name: n2
                    nodeid: 2
                    ring0_addr: %s
                  }
                }
                quorum {
                  provider: corosync_votequorum
                }
                system {
                  state_dir: %s
                  sched_rr: no
                  move_to_root_cgroup: no
                }
                logging {
                  to_stderr: yes
                  to_syslog: no
                }
                """.formatted(
                        root.resolve(directory + "/authkey"),
                        network.address(1),
                        network.address(2),
                        Files.createDirectories(root.resolve(state))));
    }

    /** Defines a unit that runs a command in a node's network namespace. */
    private void unit(String name, Network network, int node, String command) throws IOException {
        var unit = "units/" + name + ".service/";
        write(
                unit + "on-start",
                String.join(" ", network.inside(node, List.of(command)))
                        + " >>\"${0%/*}/log\" 2>&1 </dev/null &\necho $! >\"${0%/*}/pid\"\n");
        write(unit + "on-stop", """
                pid=$(cat "${0%/*}/pid" 2>/dev/null) || exit 0
                rm "${0%/*}/pid"
                kill "$pid"
                while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do sleep 0.1; done
                """);
    }

    private void corosync(String name, Network network, int node, String directory) throws IOException {
        unit(name, network, node, isolated("-f -c " + root.resolve(directory + "/corosync.conf")));
    }

    /** Returns a command that runs corosync with its own directory for the lock file. */
    private static String isolated(String arguments) {
        return "unshare --mount --propagation private sh -c 'mount -t tmpfs tmpfs /run && exec corosync " + arguments
                + "'";
    }

    private static String succeed(Program program, String... arguments) throws Exception {
        var result = program.run(arguments);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }

    private String migrate(Path home, String... options) throws Exception {
        var arguments = new ArrayList<>(
                List.of("migrate", "--root", root.toString(), "--home", home.toString(), "--timeout", "40"));
        arguments.addAll(List.of(options));
        return succeed(QUORATE, arguments.toArray(String[]::new));
    }

    @Test
    void aNodeIsTakenOverAndHandedBack() throws Exception {
        Peers.assume();
        Requires.programs("python3");
        var systemctl = new Program(write("usr/bin/systemctl", Files.readString(SYSTEMCTL)));
        var home = Files.createDirectories(root.resolve("var/lib/quorate"));
        var database =
                Files.createDirectories(root.resolve("var/lib/pve-cluster")).resolve("config.db");
        succeed(new Program(Path.of("/usr/bin/env")), "python3", "-c", DATABASE, database.toString());
        assertThat(Path.of(database + "-wal")).isNotEmptyFile();
        try (var network = new Network(MixedCluster.nextNetwork(), 2)) {
            configure(network, "etc/corosync", "var/lib/corosync");
            configure(network, "peer", "peer");
            Files.createSymbolicLink(home.resolve("etc"), root.resolve("etc/corosync"));
            corosync("corosync", network, 1, "etc/corosync");
            corosync("peer", network, 2, "peer");
            unit("quorate", network, 1, QUORATE.path() + " node --name n1 --home " + home);
            for (var name : List.of("corosync", "pve-cluster")) {
                write("usr/lib/systemd/system/" + name + ".service", "");
                write("units/" + name + ".service/enabled", "");
            }
            write(
                    "usr/sbin/corosync",
                    "#!/bin/sh\nexec " + String.join(" ", network.inside(1, List.of(isolated("\"$@\""))))
                            + " - \"$@\"\n");
            var quorumtool = new Program(write(
                    "usr/sbin/corosync-quorumtool",
                    "#!/bin/sh\nexec " + String.join(" ", network.inside(1, List.of("corosync-quorumtool \"$@\"\n")))));
            try {
                for (var name : List.of("peer", "corosync", "pve-cluster")) {
                    succeed(systemctl, "start", name + ".service");
                }
                Await.until("corosync is quorate", () -> quorumtool.run("-s").exitCode() == 0);

                assertThat(migrate(home)).contains("nothing was changed");
                assertThat(migrate(home, "--apply")).contains("1 entries are equal");
                assertThat(root.resolve("units/corosync.service/masked")).exists();
                assertThat(succeed(QUORATE, "shell", "--home", home.toString(), "-c", "tree:cat notes"))
                        .contains("only in the log");
                succeed(QUORATE, "shell", "--home", home.toString(), "-c", "tree:put notes changed");

                assertThat(migrate(home, "--back", "--apply")).contains("entries are equal", "handed back");
                succeed(quorumtool, "-s");
                assertThat(root.resolve("units/quorate.service/enabled")).doesNotExist();
                succeed(
                        QUORATE,
                        "export",
                        "--db",
                        database.toString(),
                        root.resolve("export").toString());
                assertThat(root.resolve("export/notes")).hasContent("changed");
            } finally {
                for (var name : List.of("quorate", "corosync", "peer")) {
                    systemctl.run("stop", name + ".service");
                }
            }
        }
    }
}
