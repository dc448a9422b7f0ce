package org.quorate.integration.packages;

import java.nio.file.Path;
import java.util.Locale;
import org.quorate.integration.corosync.Command;
import org.quorate.integration.nodes.Requires;

/** A release of Debian that test machines can run. */
public enum Debian {
    /** Debian 12. */
    BOOKWORM,
    /** Debian 13. */
    TRIXIE;

    /** Returns the release that the property {@code quorate.debian} names; the default is {@code trixie}. */
    public static Debian selected() {
        return valueOf(System.getProperty("quorate.debian", "trixie").toUpperCase(Locale.ROOT));
    }

    public String suite() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the root file system, and builds it on first use. The property {@code quorate.rootfs} overrides it. */
    public Path root() {
        var override = System.getProperty("quorate.rootfs");
        return override != null ? Path.of(override) : build(suite());
    }

    /** Returns one of the roots of the script {@code root}. */
    static Path build(String name) {
        Requires.programs("mmdebstrap", "apt-get", "dpkg-deb");
        return Path.of(Command.of("src/test/containers/root", name)
                .output()
                .lines()
                .toList()
                .getLast());
    }
}
