package org.quorate.node.demand;

import java.util.Locale;

/** A feature that stays idle until it is configured or called. */
public enum Subsystem {
    HA,
    FENCING,
    GUESTS,
    STORAGE,
    REPLICATION,
    DRBD,
    FIREWALL;

    /** Returns the name that {@code feature:enable} takes. */
    public String feature() {
        return name().toLowerCase(Locale.ROOT);
    }
}
