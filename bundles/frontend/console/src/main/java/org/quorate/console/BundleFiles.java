package org.quorate.console;

import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.osgi.framework.Bundle;

/** Reads a directory of a bundle into memory, so that a request's path never reaches a file system. */
final class BundleFiles {
    static final int MAX_FILES = 1000;
    static final int MAX_MEBIBYTES = 16;

    private BundleFiles() {}

    /**
     * Returns the files below a directory such as {@code /page}, by their paths within it, which start with a slash.
     *
     * @throws IOException if a file cannot be read, or the files exceed a limit
     */
    static SortedMap<String, byte[]> read(Bundle bundle, String directory) throws IOException {
        var files = new TreeMap<String, byte[]>();
        int remaining = MAX_MEBIBYTES << 20;
        var entries = bundle.findEntries(directory, "*", true);
        while (entries != null && entries.hasMoreElements()) {
            var entry = entries.nextElement();
            if (entry.getPath().endsWith("/")) {
                continue;
            }
            try (var in = entry.openStream()) {
                byte[] content = in.readNBytes(remaining + 1);
                remaining -= content.length;
                files.put(entry.getPath().substring(directory.length()), content);
            }
            if (remaining < 0 || files.size() > MAX_FILES) {
                throw new IOException("the directory " + directory + " exceeds the limit of " + MAX_FILES + " files or "
                        + MAX_MEBIBYTES + " MiB");
            }
        }
        return files;
    }
}
