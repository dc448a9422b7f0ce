package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.quorate.support.Programs;

/** Runs the program that loads the driver of a missing watchdog device. Thread safe. */
final class WatchdogDriver {
    /** Uses the program of the Debian package. Other installations load no driver. */
    static final WatchdogDriver PACKAGED = new WatchdogDriver(
            Path.of("/usr/lib/quorate/libexec/load-watchdog"), Path.of("/dev"), Duration.ofSeconds(10));

    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();

    private final Path program;
    private final Path devices;
    private final Duration firstTimeout;

    // Guarded by this.

    private @Nullable Process process;
    private @Nullable Long beganNanos;
    private String failure = "its driver is being loaded";

    /**
     * Creates a loader for the devices in a directory.
     *
     * @param firstTimeout how long the first call waits, so that a booting node does not give its services away
     */
    WatchdogDriver(Path program, Path devices, Duration firstTimeout) {
        this.program = program;
        this.devices = devices;
        this.firstTimeout = firstTimeout;
    }

    /** Starts the program unless it runs or has just run. Returns the reason of its last failure; empty if there is none. */
    synchronized String load(Path device) {
        if (!device.startsWith(devices) || !Files.isExecutable(program)) {
            return "";
        }
        try {
            boolean first = beganNanos == null;
            if (process == null && (beganNanos == null || System.nanoTime() - beganNanos > RETRY_NANOS)) {
                beganNanos = System.nanoTime();
                process = Programs.command(program.toString(), device.toString())
                        .inheritEnvironment()
                        .mergeErrors()
                        .start();
            }
            var running = process;
            if (running != null && running.waitFor(first ? firstTimeout : Duration.ZERO)) {
                process = null;
                try (var output = running.getInputStream()) {
                    failure = new String(output.readAllBytes(), UTF_8).strip().replace('\n', ' ');
                }
            }
        } catch (IOException e) {
            failure = "its driver cannot be loaded: " + e.getMessage();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return failure;
    }
}
