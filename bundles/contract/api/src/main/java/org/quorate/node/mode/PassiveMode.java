package org.quorate.node.mode;

import java.nio.file.Path;
import org.quorate.node.lifecycle.NodeLifecycle;

/** The option {@code --passive}, with which other daemons manage HA, guests, the firewall and metrics. */
public final class PassiveMode {
    /** The engine of a cluster member below Proxmox VE whose ring cannot start. Its files are read-only. */
    public static final String NO_ENGINE = "none";

    /** Describes the state of {@link #omitsRefusedSettings}. */
    public static final String REFUSED_SETTINGS = "the previous start was refused, so the node runs without"
            + " /etc/default/quorate, and without quorate.json and quorate.features if they are invalid";

    private PassiveMode() {}

    /** Returns whether the node runs with the option. */
    public static boolean isOn() {
        return NodeLifecycle.current().mode() != NodeLifecycle.Mode.ACTIVE;
    }

    /** Returns whether the node runs with {@code --proxmox}, which implies this mode: the other daemons are those of Proxmox VE. */
    public static boolean isBelowProxmox() {
        return NodeLifecycle.current().mode() == NodeLifecycle.Mode.PROXMOX;
    }

    /** Returns whether {@code quorate-pve} has started the node again after invalid settings, so that the host keeps its files. */
    public static boolean omitsRefusedSettings() {
        return Boolean.getBoolean("quorate.settings.refused");
    }

    /** Returns the name under which an administrator runs Quorate's {@code pvecm}. */
    public static String pvecm() {
        return isBelowProxmox() ? "quorate pvecm" : "pvecm";
    }

    /** Returns the directory of the ring ID and the tracked votes: corosync's below Proxmox VE, and otherwise the given one. */
    public static Path ringState(Path state) {
        return NodeLifecycle.current().ringDirectory().orElse(state);
    }

    /** Returns the end of a message about a missing feature: the option if it is on, and otherwise the usual remedy. */
    public static String orElse(String remedy) {
        return isOn()
                ? "the node runs with --passive, which leaves HA, fencing, guests and the firewall to other daemons"
                : remedy;
    }
}
