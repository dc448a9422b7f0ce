package org.quorate.guest.qemu;

import java.util.Optional;

/**
 * How a VM is started.
 *
 * @param hardware if empty, the configuration and this machine decide
 */
public record Launch(Mode mode, Optional<Hardware> hardware) {
    /** The state of the VM after the launch. */
    public enum Mode {
        /** The guest boots. */
        RUNNING,
        /** The guest boots after {@code cont}. */
        PAUSED,
        /** The VM waits for {@code migrate-incoming}, and stays paused after the migration until {@code cont}. */
        INCOMING
    }

    /** Boots the guest. */
    public static Launch running() {
        return new Launch(Mode.RUNNING, Optional.empty());
    }

    /** Creates the VM without executing an instruction. */
    public static Launch paused() {
        return new Launch(Mode.PAUSED, Optional.empty());
    }

    /** Creates the target of a live migration from a VM with this hardware. */
    public static Launch incoming(Hardware source) {
        return new Launch(Mode.INCOMING, Optional.of(source));
    }
}
