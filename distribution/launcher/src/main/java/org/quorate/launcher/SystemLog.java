package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The machine's syslog socket, on which journald or a syslog daemon listens. */
interface SystemLog {
    /** Returns whether the machine has the socket. */
    boolean exists();

    /** Sends one line. May block for seconds. */
    void send(int facility, int priority, String text) throws IOException;

    /** Returns the log at {@code /dev/log}, or at the path in the system property {@code quorate.syslog.socket}. */
    static SystemLog ofMachine() {
        return new Socket(Path.of(System.getProperty("quorate.syslog.socket", "/dev/log")));
    }

    /** Returns whether systemd has connected standard error to the journal. The variable alone may be inherited. */
    static boolean isStandardErrorJournal() {
        String stream = System.getenv("JOURNAL_STREAM");
        try {
            var stderr = Path.of("/proc/self/fd/2");
            return stream != null
                    && stream.equals(
                            Files.getAttribute(stderr, "unix:dev") + ":" + Files.getAttribute(stderr, "unix:ino"));
        } catch (IOException _) {
            return false;
        }
    }

    /** Sends lines as syslog(3) does, but leaves the time to the receiver. */
    record Socket(Path path) implements SystemLog {
        private static final int MAX_CHARS = 8192;

        @Override
        public boolean exists() {
            return Files.exists(path);
        }

        @Override
        public void send(int facility, int priority, String text) throws IOException {
            UnixSockets.send(
                    path.toAbsolutePath().toString(),
                    "<" + (facility * 8 + priority) + ">quorate["
                            + ProcessHandle.current().pid() + "]: "
                            + text.substring(0, Math.min(text.length(), MAX_CHARS)));
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }
}
