package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what is known before the device is opened. The device and sysfs are plain files. */
class KernelWatchdogTest {
    private static final String IPMI = "sys/module/ipmi_watchdog/parameters/";

    @TempDir
    Path root;

    private KernelWatchdog watchdog(String device) {
        var driver = new WatchdogDriver(root.resolve("loader"), root.resolve("dev"), Duration.ofMinutes(5));
        return new KernelWatchdog(root.resolve(device), Duration.ofSeconds(60), root.resolve("sys"), driver);
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text + "\n");
    }

    private void loadIpmi() throws IOException {
        write("dev/watchdog", "");
        write(IPMI + "timeout", "10");
        write(IPMI + "action", "reset");
        write(IPMI + "nowayout", "N");
    }

    private void installLoader(String script) throws IOException {
        var loader = write("loader", "#!/bin/sh\necho >>" + root.resolve("calls") + "\n" + script);
        Files.setPosixFilePermissions(loader, PosixFilePermissions.fromString("rwx------"));
        Files.createDirectories(root.resolve("dev"));
    }

    @Test
    void ipmiHasTheTimeoutOfItsModule() throws IOException {
        loadIpmi();
        assertThat(watchdog("dev/watchdog").timeout()).hasSeconds(10);
    }

    @ParameterizedTest
    @CsvSource({"action, none, has action=none", "nowayout, Y, nowayout=0", "timeout, soon, does not contain a number"})
    void unsafeIpmiParametersAreRefused(String parameter, String value, String message) throws IOException {
        loadIpmi();
        write(IPMI + parameter, value);
        assertThatThrownBy(watchdog("dev/watchdog")::timeout).hasMessageContaining(message);
    }

    @Test
    void ipmiParametersDoNotApplyToAnotherDriversDevice() throws IOException {
        loadIpmi();
        write(IPMI + "action", "none");
        write("sys/class/watchdog/watchdog0/timeout", "30");
        assertThat(watchdog("dev/watchdog").timeout()).hasSeconds(30);
    }

    @Test
    void aLinkHasTheAttributesOfItsTarget() throws IOException {
        Files.createSymbolicLink(root.resolve("link"), write("dev/watchdog1", ""));
        write("sys/class/watchdog/watchdog1/options", "0x8080");
        assertThatThrownBy(watchdog("link")::timeout).hasMessageContaining("magic close");
    }

    @Test
    void theDriverOfAMissingDeviceIsLoaded() throws IOException {
        installLoader("touch \"$1\"");
        assertThat(watchdog("dev/watchdog").timeout()).hasSeconds(60);
    }

    @Test
    void theLoadersFailureIsReportedUntilItsNextRun() throws IOException {
        installLoader("echo no such module >&2; exit 1");
        var watchdog = watchdog("dev/watchdog");
        assertThatThrownBy(watchdog::timeout).hasMessageEndingWith("watchdog is not a device; no such module");
        assertThatThrownBy(watchdog::start).hasMessageEndingWith("watchdog is not a device; no such module");
    }

    @Test
    void nothingIsLoadedForAnExistingDeviceOrForAnotherFile() throws IOException {
        installLoader("");
        write("dev/watchdog", "");
        watchdog("dev/watchdog").timeout();
        assertThatThrownBy(watchdog("other")::timeout).hasMessageContaining("is not a device");
        assertThat(root.resolve("calls")).doesNotExist();
    }
}
