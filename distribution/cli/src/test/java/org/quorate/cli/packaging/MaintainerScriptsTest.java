package org.quorate.cli.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.transfer.TestFiles.contents;
import static org.quorate.cli.transfer.TestFiles.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Debian scripts with their paths moved below a test root. {@code ProceduresTest} runs them under dpkg and systemd. */
class MaintainerScriptsTest {
    @TempDir
    Path root;

    @BeforeEach
    void createMachine() throws IOException {
        for (var directory : List.of("etc/corosync", "var/lib", "var/log/quorate", "run/systemd/system")) {
            Files.createDirectories(root.resolve(directory));
        }
        for (var name : List.of("deb-systemd-helper", "deb-systemd-invoke", "systemctl")) {
            program("bin/" + name, "echo " + name + " \"$@\" >>" + root.resolve("calls"));
        }
        program("bin/dpkg-query", "exit 1");
        program("usr/lib/quorate/libexec/releases", "");
        program("usr/lib/quorate/libexec/update-truststore", "");
    }

    private void program(String path, String body) throws IOException {
        Files.setPosixFilePermissions(
                write(root.resolve(path), "#!/bin/sh\n" + body + "\n"), PosixFilePermissions.fromString("rwx------"));
    }

    private String run(String script, String action) throws Exception {
        return run(Path.of(script.replace("/", "/DEBIAN/")), action);
    }

    private String run(Path script, String action) throws Exception {
        var text = Files.readString(Path.of("../packaging").resolve(script))
                .replaceAll("(?<![\\w/])/(?=(etc|var|usr|run)/)", Matcher.quoteReplacement(root + "/"));
        var builder = new ProcessBuilder("sh", "-c", text, script.toString(), action).redirectErrorStream(true);
        builder.environment().put("PATH", root.resolve("bin") + ":/usr/bin:/bin");
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private void purge() throws Exception {
        run("quorate/prerm", "remove");
        run("quorate/postrm", "remove");
        run("quorate/postrm", "purge");
    }

    @Test
    void aReleaseHasEveryPackagedDirectory() throws Exception {
        var program = root.resolve("usr/lib/quorate");
        var files = List.of("system/a.jar", "future/b.jar", "runtime/bin/java");
        for (var file : files) {
            write(program.resolve(file), file);
        }
        var script = Path.of("quorate/usr/lib/quorate/libexec/releases");
        run(script, "activate");
        run(script, "activate");
        var release = program.resolve("current");
        for (var file : files) {
            assertThat(Files.isSameFile(release.resolve(file), program.resolve(file)))
                    .as(file)
                    .isTrue();
        }
        assertThat(release.resolve("releases")).doesNotExist();
        assertThat(release.resolve("current")).doesNotExist();
    }

    @Test
    void purgeDeletesWhatTheNodeCreated() throws Exception {
        run("quorate/postinst", "configure");
        write(root.resolve("var/lib/quorate/etc/authkey"), "key");
        write(root.resolve("var/lib/quorate/db/config.db"), "data");
        write(root.resolve("etc/pve/storage.cfg"), "of a mount");
        purge();
        assertThat(root.resolve("var/lib/quorate")).doesNotExist();
        assertThat(root.resolve("etc/corosync")).doesNotExist();
        assertThat(root.resolve("etc/pve/storage.cfg")).exists();
        assertThat(root.resolve("calls")).content().contains("deb-systemd-invoke stop");
    }

    @Test
    void anEarlierConfigurationStaysEvenIfTheHomeWasPrepared() throws Exception {
        Files.createDirectories(root.resolve("var/lib/quorate/lost+found"));
        var key = write(root.resolve("etc/corosync/authkey"), "key");
        assertThat(run("quorate/postinst", "configure")).contains("is not enabled");
        purge();
        assertThat(key).exists();
    }

    @Test
    void aTarInstallationKeepsRunningAndKeepsItsHome() throws Exception {
        var home = root.resolve("var/lib/quorate");
        write(home.resolve("etc/authkey"), "key");
        write(home.resolve("db/config.db"), "data");
        write(home.resolve("log/quorate.log"), "log");
        var unit = write(root.resolve("etc/systemd/system/quorate.service"), "ExecStart=/opt/quorate/bin/quorate node");
        var wants = Files.createDirectory(root.resolve("etc/systemd/system/multi-user.target.wants"));
        var link = Files.createSymbolicLink(wants.resolve("quorate.service"), unit);
        var before = contents(home);

        run("quorate/postinst", "configure");
        purge();

        assertThat(home).exists();
        assertThat(contents(home)).isEqualTo(before);
        assertThat(link).isSymbolicLink();
        assertThat(root.resolve("calls")).content().doesNotContainPattern("(start|stop|purge).* quorate.service");
    }

    @Test
    void theCompatPackageWarnsThatPurgingCorosyncDeletesTheConfiguration() throws Exception {
        assertThat(run("quorate-compat/postinst", "configure"))
                .isEqualTo("Run 'systemctl restart quorate' to serve the sockets of corosync and pmxcfs.\n");
        program("bin/dpkg-query", "echo 'corosync: /etc/corosync/corosync.conf'");
        assertThat(run("quorate-compat/postinst", "configure")).contains("Purging corosync deletes");
    }

    @Test
    void removingAClusterMemberWarnsAboutQuorum() throws Exception {
        run("quorate/postinst", "configure");
        write(root.resolve("var/lib/quorate/db/config.db"), "data");
        assertThat(run("quorate/prerm", "remove")).isEmpty();
        write(root.resolve("etc/corosync/corosync.conf"), "totem {}");
        write(root.resolve("etc/default/quorate"), "QUORATE_OPTIONS=\"--metrics");
        assertThat(run("quorate/prerm", "upgrade")).isEmpty();
        assertThat(run("quorate/prerm", "remove")).contains("stays configured", "quorum", "pvecm delnode");

        program("usr/sbin/corosync", "");
        program("bin/systemctl", "exit 1");
        assertThat(run("quorate/prerm", "remove"))
                .as("the node was handed back to corosync")
                .isEmpty();
    }
}
