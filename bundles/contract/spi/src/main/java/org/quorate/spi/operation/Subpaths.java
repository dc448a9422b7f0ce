package org.quorate.spi.operation;

import java.util.List;

/** The sorted names of the path segments that follow the requested route in other routes. */
public record Subpaths(List<String> names) {
    /** Returns the usual reply of an index route. */
    public List<IndexEntry> entries() {
        return names.stream().map(IndexEntry::new).toList();
    }
}
