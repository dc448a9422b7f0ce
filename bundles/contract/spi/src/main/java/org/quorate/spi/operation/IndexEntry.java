package org.quorate.spi.operation;

import java.util.List;
import java.util.stream.Stream;

/** An entry in the list of paths below a route. Proxmox VE names its field {@code name} for most routes. */
public record IndexEntry(String name) implements Reply {
    /** Returns an entry for each name. */
    public static List<IndexEntry> of(String... names) {
        return Stream.of(names).map(IndexEntry::new).toList();
    }
}
