package org.quorate.node.mode;

/** The option {@code --passive}, with which other daemons manage HA, guests, the firewall and metrics. */
public final class PassiveMode {
    private PassiveMode() {}

    /** Returns whether the node runs with the option. */
    public static boolean isOn() {
        return Boolean.getBoolean("quorate.passive");
    }

    /** Returns whether the node runs with {@code --proxmox}, which implies this mode: the other daemons are those of Proxmox VE. */
    public static boolean isBelowProxmox() {
        return Boolean.getBoolean("quorate.proxmox");
    }

    /** Returns the end of a message about a missing feature: the option if it is on, and otherwise the usual remedy. */
    public static String orElse(String remedy) {
        return isOn()
                ? "the node runs with --passive, which leaves HA, fencing, guests and the firewall to other daemons"
                : remedy;
    }
}
