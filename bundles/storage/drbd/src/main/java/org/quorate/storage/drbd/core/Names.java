package org.quorate.storage.drbd.core;

import java.util.regex.Pattern;

/** Decides which names may be passed to a program. */
public final class Names {
    private static final String NAME = "[A-Za-z0-9_+][A-Za-z0-9_.+-]{0,127}";

    /** drbdadm reads {@code all} as every resource, and {@code minor-N} as a device. */
    private static final Pattern RESOURCE = Pattern.compile("(?!all$|minor-)" + NAME);

    private static final Pattern LOGICAL_VOLUME = Pattern.compile(NAME + "/" + NAME);

    private Names() {}

    /** Returns whether drbdadm reads the text as the name of one resource. */
    public static boolean isResource(String text) {
        return RESOURCE.matcher(text).matches();
    }

    /** Returns whether the text has the form {@code VG/LV}. */
    public static boolean isLogicalVolume(String text) {
        return LOGICAL_VOLUME.matcher(text).matches();
    }
}
