package org.quorate.integration.site;

import java.util.Locale;

/** A network of the site. Each has a switch of its own. */
public enum Network {
    /** Has the addresses of the host names, and the guests' bridge {@code vmbr0}. */
    MANAGEMENT("192.168.15."),
    LINK0("10.10.10."),
    LINK1("10.10.20.");

    private final String prefix;

    Network(String prefix) {
        this.prefix = prefix;
    }

    String address(int host) {
        return prefix + host;
    }

    String argument() {
        return name().toLowerCase(Locale.ROOT);
    }
}
