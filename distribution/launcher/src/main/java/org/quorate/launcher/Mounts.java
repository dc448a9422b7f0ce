package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.support.MountTable;

/** What a node that was killed leaves behind: a mount on which nobody answers. */
public final class Mounts {
    private Mounts() {}

    /** Whether a node of this user may mount its tree. */
    public static boolean possible() {
        try {
            boolean root = Files.getAttribute(Path.of("/proc/self"), "unix:uid") instanceof Integer uid && uid == 0;
            return root && Files.isWritable(Path.of("/dev/fuse"));
        } catch (IOException | UnsupportedOperationException _) {
            return false; // no Linux
        }
    }

    public static boolean mounted(Path folder) {
        return mounted(MountTable.OWN.file(), folder);
    }

    /**
     * Whether something is mounted on a folder.
     *
     * @param table the mounts of a process, {@code /proc/PID/mounts}
     */
    public static boolean mounted(Path table, Path folder) {
        try {
            return !new MountTable(table).typesAt(folder).isEmpty();
        } catch (IOException _) {
            return false; // no Linux, no mount
        }
    }

    /**
     * Unmounts lazily, so that it works although the mount is in use, and leaves the directory removable. Returns true if nothing is
     * mounted there any more.
     */
    public static boolean unmount(Path folder) throws InterruptedException {
        if (!mounted(folder)) {
            return true;
        }
        // several nodes may have been mounted one over the other
        while (mounted(folder)) {
            if (!succeeds("umount", "-l", folder.toString())) {
                return false;
            }
        }
        // A killed node's immutable flag is cleared in the background, which may not have happened yet.
        succeeds("flock", "-w", "2", folder.toString(), "chattr", "-i", folder.toString());
        return true;
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException _) {
            return false; // not installed
        }
    }
}
