package org.quorate.guest.qemu.config;

import java.util.Optional;
import java.util.regex.Pattern;

/** The first two numbers of a version of QEMU, which select a machine type. */
public record Version(int major, int minor) {
    private static final Pattern START = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})");

    /** Parses the start of a text such as {@code 9.2.0}; empty if it is not a version. */
    public static Optional<Version> parse(String text) {
        var matcher = START.matcher(text);
        return matcher.lookingAt()
                ? Optional.of(new Version(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    /** Returns whether this version is older than another. */
    public boolean isBefore(Version other) {
        return major < other.major || (major == other.major && minor < other.minor);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
