package com.example.gate.library;

import org.osgi.framework.FrameworkUtil;

/** A library whose version 2 breaks its callers. */
public final class Library {
    private Library() {}

    public static void connect() {
        if (FrameworkUtil.getBundle(Library.class).getVersion().getMajor() == 2) {
            throw new IllegalStateException("incompatible library");
        }
    }
}
