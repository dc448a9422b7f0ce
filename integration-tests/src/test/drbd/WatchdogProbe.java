package org.quorate.ha.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Uses softdog through the node's classes, and exits without stopping it. Runs only in a virtual machine of {@code ./machines}. */
final class WatchdogProbe {
    private static final Path DEVICE = Path.of("/dev/watchdog");

    private WatchdogProbe() {}

    static void main() throws IOException {
        if (!Files.exists(Path.of("/modules/softdog.ko"))) {
            throw new IllegalStateException("this is not a test machine");
        }
        // This also links the native calls, which is slow under emulation, before a watchdog runs.
        query(Path.of("/dev/null"));
        query(DEVICE);
        printState();

        var watchdog = new KernelWatchdog(DEVICE, Duration.ofSeconds(60));
        watchdog.start();
        watchdog.feed();
        System.out.println("timeout " + watchdog.timeout());
        printState();
        watchdog.stop();
        printState();
        watchdog.start();
    }

    private static void query(Path path) throws IOException {
        try (var file = WatchdogFile.open(path)) {
            var seconds = file.timeoutSeconds();
            file.write('V');
            System.out.println("ioctl on " + path + ": " + seconds);
        }
    }

    private static void printState() throws IOException {
        System.out.print(Files.readString(Path.of("/sys/class/watchdog/watchdog0/state")));
    }
}
