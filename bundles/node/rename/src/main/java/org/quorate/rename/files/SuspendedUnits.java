package org.quorate.rename.files;

import static org.quorate.support.Systemd.isRunning;
import static org.quorate.support.Systemd.property;
import static org.quorate.support.Systemd.systemctl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.support.DurableFiles;

/**
 * Keeps units stopped across a reboot, by masking them. A file lists them first, as lines of {@code UNIT start} or {@code UNIT keep}, so that
 * only what Quorate has stopped is started again.
 */
record SuspendedUnits(Path file) {
    /** Returns whether the unit has stopped, and begins to stop it otherwise. */
    boolean stop(String unit) throws IOException, InterruptedException {
        var lines = read();
        boolean listed = lines.stream().anyMatch(line -> line.startsWith(unit + " "));
        boolean loaded = property(unit, "LoadState").equals("loaded");
        if (!listed && loaded) {
            boolean awaited = isRunning(unit) || !property(unit, "Job").isEmpty();
            lines.add(unit + (awaited ? " start" : " keep"));
            DurableFiles.writeLines(file, lines);
        }
        // A masked unit has no stop command, so the mask must take effect only at the next boot or reload.
        if (loaded && !property(unit, "UnitFileState").equals("masked")) {
            systemctl("mask", "--no-reload", unit);
        }
        if (isRunning(unit) || !property(unit, "Job").isEmpty()) {
            systemctl("stop", "--no-block", unit);
            return false;
        }
        return true;
    }

    /** Starts the units in the reverse order of their stops. */
    void resume() throws IOException, InterruptedException {
        for (var line : read().reversed()) {
            var unit = line.split(" ", 2)[0];
            systemctl("unmask", unit);
            if (line.endsWith(" start")) {
                systemctl("start", "--no-block", unit);
            }
        }
        DurableFiles.delete(file);
    }

    private List<String> read() throws IOException {
        return new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
    }
}
