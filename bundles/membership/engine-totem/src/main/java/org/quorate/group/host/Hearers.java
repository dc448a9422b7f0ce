package org.quorate.group.host;

import java.util.ArrayList;
import java.util.List;

/** The processes for which something has come, and that were not told yet: once for a whole batch. For who has the core. */
final class Hearers {
    private final List<LocalProcess> untold = new ArrayList<>();

    void add(LocalProcess process) {
        if (!untold.contains(process)) {
            untold.add(process);
        }
    }

    void signal() {
        while (!untold.isEmpty()) { // what is heard may bring more
            untold.removeFirst().signal(Integer.MAX_VALUE);
        }
    }

    /** For who tells them himself. */
    List<LocalProcess> take() {
        var all = List.copyOf(untold);
        untold.clear();
        return all;
    }
}
