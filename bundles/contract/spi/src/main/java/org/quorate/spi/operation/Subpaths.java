package org.quorate.spi.operation;

import java.util.List;

/** The sorted names of the path segments that follow the requested route in other routes. */
public record Subpaths(List<String> names) {
    /** Returns the usual reply of an index route. */
    public List<IndexEntry> entries() {
        return names.stream().map(IndexEntry::new).toList();
    }

    /** An entry of the index routes for which Proxmox VE names the field {@code subdir}. */
    public record Subdirectory(String subdir) implements Reply {}

    /** Returns the reply of such a route. */
    public List<Subdirectory> subdirectories() {
        return names.stream().map(Subdirectory::new).toList();
    }
}
