package org.quorate.quorum.disk.sbd.reader;

import static java.nio.file.StandardOpenOption.APPEND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.quorum.disk.sbd.SbdMessage;

/** Stops the machine at once, through the kernel's SysRq trigger or a file in its place. */
final class SysRq {
    private static final Path KERNEL = Path.of("/proc/sysrq-trigger");

    private SysRq() {}

    /** Returns the file to write: by default the kernel's, but only for a node that has a real watchdog. */
    static Path trigger(String setting, String watchdog) throws IOException {
        if (!setting.isBlank()) return Path.of(setting);
        if (Watchdogs.isReal(watchdog)) return KERNEL;
        throw new IOException("SysRq is not used on a node without a watchdog device");
    }

    static void send(Path trigger, SbdMessage pill) throws IOException {
        var key = switch (pill.command()) {
            case OFF -> "o";
            case CRASHDUMP -> "c";
            default -> "b";
        };
        try {
            Files.writeString(trigger, key, APPEND);
        } catch (IOException e) {
            throw new IOException("cannot write to " + trigger, e);
        }
    }
}
