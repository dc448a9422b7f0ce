package org.quorate.guest.qemu.config;

import java.util.Optional;
import java.util.stream.Stream;

/** The addresses and identities of a VM's devices. An installed system remembers them, and a live migration needs them on both sides. */
public enum Layout {
    /** The hardware that Proxmox VE presents. */
    PROXMOX("proxmox"),
    /** The hardware that release 0.2.0 presents. Must never change. */
    RELEASE_0_2("0.2");

    private final String id;

    Layout(String id) {
        this.id = id;
    }

    /** Returns the name in records and messages. */
    public String id() {
        return id;
    }

    /** Returns the layout with a name; empty if there is none. */
    public static Optional<Layout> of(String id) {
        return Stream.of(values()).filter(layout -> layout.id.equals(id)).findFirst();
    }
}
