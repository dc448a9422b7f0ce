package org.quorate.cli.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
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

/** Runs the script with its paths below a test root, and without the real modprobe. {@code KernelVmTest} runs it on a kernel. */
class LoadWatchdogTest {
    private static final Path SCRIPT = Path.of("../packaging/quorate/usr/lib/quorate/libexec/load-watchdog");

    @TempDir
    Path root;

    @BeforeEach
    void createMachine() throws IOException {
        for (var directory : List.of("dev", "run/udev", "bin")) {
            Files.createDirectories(root.resolve(directory));
        }
        for (var name : List.of("sed", "tail", "tr")) {
            Files.createSymbolicLink(root.resolve("bin/" + name), Path.of("/usr/bin", name));
        }
        write(root.resolve("loaded"), "");
        program("modprobe", "echo $2 >>loaded; : >dev/watchdog");
        program("udevadm", "");
    }

    private void program(String name, String body) throws IOException {
        Files.setPosixFilePermissions(
                write(root.resolve("bin/" + name), "#!/bin/sh\n" + body + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns the reason of a failure; empty after a success. */
    private String run(String device) throws Exception {
        var text = Files.readString(SCRIPT)
                .replaceAll("(?<![\\w/])/(?=(etc|run|sys)/|dev/watchdog)", Matcher.quoteReplacement(root + "/"));
        var builder = new ProcessBuilder("/bin/sh", "-c", text, "load-watchdog", root + "/dev/" + device)
                .directory(root.toFile())
                .redirectErrorStream(true);
        builder.environment().put("PATH", root.resolve("bin").toString());
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(output.isEmpty() ? 0 : 1);
        return output;
    }

    private void configure(String text) throws IOException {
        write(root.resolve("etc/default/pve-ha-manager"), text);
    }

    private List<String> loaded() throws IOException {
        return Files.readAllLines(root.resolve("loaded"));
    }

    @Test
    void softdogIsTheDefault() throws Exception {
        configure("#WATCHDOG_MODULE=ipmi_watchdog\n");
        assertThat(run("watchdog")).isEmpty();
        assertThat(loaded()).containsExactly("softdog");
    }

    @Test
    void theNamedModuleIsLoaded() throws Exception {
        configure("WATCHDOG_MODULE=hpwdt\nWATCHDOG_MODULE=\"iTCO_wdt\"\r\n");
        assertThat(run("watchdog")).isEmpty();
        assertThat(loaded()).containsExactly("iTCO_wdt");
    }

    @Test
    void softdogNeverReplacesTheNamedModule() throws Exception {
        configure("WATCHDOG_MODULE=hpwdt\n");
        program("modprobe", "echo $2 >>loaded; echo no such device; exit 1");
        assertThat(run("watchdog")).contains("the module hpwdt cannot be loaded (no such device)");
        program("modprobe", "echo $2 >>loaded");
        assertThat(run("watchdog")).contains("the module hpwdt is loaded, but does not provide it");
        assertThat(loaded()).containsOnly("hpwdt");
    }

    @Test
    void softdogYieldsToADriverThatUdevIsLoading() throws Exception {
        program("udevadm", "exit 1");
        assertThat(run("watchdog")).contains("udev is still loading drivers");
        program("udevadm", ": >dev/watchdog");
        assertThat(run("watchdog")).isEmpty();
        assertThat(run("watchdog0")).contains("correct the setting");
        assertThat(loaded()).isEmpty();
    }

    @Test
    void softdogYieldsToAnIpmiDriverThatWaitsForItsBmc() throws Exception {
        Files.createDirectories(root.resolve("sys/module/ipmi_watchdog"));
        assertThat(run("watchdog")).contains("the module ipmi_watchdog is loaded, but does not provide it");
        assertThat(loaded()).isEmpty();
    }

    @Test
    void anotherDeviceNeedsANamedModule() throws Exception {
        assertThat(run("watchdog1")).contains("name its driver as WATCHDOG_MODULE");
        assertThat(loaded()).isEmpty();
    }
}
