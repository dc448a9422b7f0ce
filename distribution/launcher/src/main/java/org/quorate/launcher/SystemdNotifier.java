package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.quorate.threads.Supervised;

/** Sends the node's state to systemd. {@code bin/quorate} moves systemd's variables into system properties, so that no child inherits them. */
final class SystemdNotifier implements Consumer<String> {
    static final String SOCKET = "quorate.notify.socket";
    private static final String WATCHDOG_MICROS = "quorate.watchdog.usec";
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

    private final String socket;
    private boolean failing;

    private SystemdNotifier(String socket) {
        this.socket = socket;
    }

    /** Starts to report until the process exits. Without systemd, the returned state reports nothing. */
    static ServiceState start() {
        String socket = System.getProperty(SOCKET, "");
        var progress = new ProcessProgress(Path.of("/proc/self/task"), System::nanoTime);
        if (socket.isEmpty()) {
            return new ServiceState(_ -> {}, System::nanoTime, progress);
        }
        var state = new ServiceState(new SystemdNotifier(socket), System::nanoTime, progress);
        long watchdogMillis = Long.getLong(WATCHDOG_MICROS, Long.MAX_VALUE) / 1000;
        var interval =
                Duration.ofMillis(Math.clamp(watchdogMillis / 4, MIN_INTERVAL.toMillis(), MAX_INTERVAL.toMillis()));
        Thread.ofPlatform().name("quorate-systemd").daemon().start(Supervised.logged(() -> poll(state, interval)));
        return state;
    }

    private static void poll(ServiceState state, Duration interval) {
        try {
            while (true) {
                boolean ready = true;
                try {
                    ready = state.poll();
                } catch (RuntimeException e) { // a service may fail while its bundle is replaced
                    logger().log(Level.FINE, "cannot probe the node for systemd", e);
                }
                Thread.sleep(ready ? interval : MIN_INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void accept(String notification) {
        try {
            UnixSockets.send(socket, notification);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                logger().warning(
                                "cannot notify systemd at " + socket + ": " + e.getMessage() + "; check NOTIFY_SOCKET");
            }
            failing = true;
        }
    }

    private static Logger logger() {
        return Logger.getLogger(SystemdNotifier.class.getName());
    }
}
