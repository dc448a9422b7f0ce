package org.quorate.ha.ocf;

import java.util.Locale;

/** The last known state of a group member or of a promotable instance on one node. */
enum MemberState {
    STOPPED,
    STARTED,
    UNPROMOTED,
    PROMOTED,
    FAILED;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
