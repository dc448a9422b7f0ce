package org.quorate.storage.claims;

import java.util.Locale;

/** What the holder of a claim does. The claim files contain these names. */
public enum Access {
    ATTACH,
    READ,
    RUN,

    /** Allocates a volume whose name is not known yet, so the claim names the storage. */
    CREATE,

    /** Fills, resizes or renames a volume. */
    CHANGE,

    DELETE;

    /** Returns the name in files and lists. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** An access of a later release excludes all others. */
    static Access of(String id) {
        for (var access : values()) {
            if (access.id().equals(id)) {
                return access;
            }
        }
        return DELETE;
    }

    boolean isExclusive() {
        return this == CHANGE || this == DELETE;
    }
}
