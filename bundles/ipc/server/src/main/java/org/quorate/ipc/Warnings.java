package org.quorate.ipc;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs the warnings of one socket at a limited rate, because any local user can cause them. Thread safe. */
final class Warnings implements Consumer<String> {
    private static final System.Logger LOG = System.getLogger(IpcServer.class.getName());
    private static final int MAX_PER_MINUTE = 20;

    private final String socket;
    private long minuteStart = System.nanoTime();
    private long count;

    Warnings(String socket) {
        this.socket = socket;
    }

    @Override
    public synchronized void accept(String text) {
        if (System.nanoTime() - minuteStart > TimeUnit.MINUTES.toNanos(1)) {
            minuteStart = System.nanoTime();
            count = 0;
        }
        if (++count <= MAX_PER_MINUTE) {
            LOG.log(
                    Level.WARNING,
                    "ipc {0}: {1}{2}",
                    socket,
                    text,
                    count == MAX_PER_MINUTE ? " (further warnings are omitted for up to a minute)" : "");
        }
    }
}
