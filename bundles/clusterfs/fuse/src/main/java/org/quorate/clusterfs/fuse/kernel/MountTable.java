package org.quorate.clusterfs.fuse.kernel;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.support.FileNames;

/** What is mounted, as the kernel tells this process. */
final class MountTable {
    static final Path SOURCE = Path.of("/proc/self/mountinfo");

    private MountTable() {}

    /** Returns the types of the file systems that are mounted at exactly that path, the topmost last. */
    static List<String> typesAt(Path path) throws IOException {
        // Not as text that must be valid: paths of other mounts are any bytes.
        return typesAt(
                path,
                new String(Files.readAllBytes(SOURCE), StandardCharsets.UTF_8)
                        .lines()
                        .toList());
    }

    /** A line is: id, parent, device, root, path, options, optional fields, a hyphen, type, source, options. */
    static List<String> typesAt(Path path, List<String> lines) {
        var found = new ArrayList<String>();
        for (String line : lines) {
            String[] fields = line.split(" ");
            int hyphen = List.of(fields).indexOf("-");
            if (hyphen > 4
                    && hyphen + 1 < fields.length
                    && FileNames.ofMountField(fields[4]).equals(path.toString())) {
                found.add(fields[hyphen + 1]);
            }
        }
        return found;
    }

    /** Returns whether a process serves file systems of that type. The type of pmxcfs is plain {@code fuse}. */
    static boolean isFuse(String type) {
        return type.equals("fuse") || type.startsWith("fuse.");
    }
}
