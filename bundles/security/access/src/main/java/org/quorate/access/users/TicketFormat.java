package org.quorate.access.users;

import org.quorate.node.mode.PassiveMode;

/** The format of the tickets and CSRF tokens that a node issues. */
enum TicketFormat {
    /** Accepted by every release of Quorate. */
    QUORATE("SHA256withRSA"),
    /** Accepted by Proxmox VE, and by the nodes that issue it. */
    PROXMOX("SHA1withRSA");

    private static final System.Logger LOG = System.getLogger(TicketFormat.class.getName());

    private final String algorithm;

    TicketFormat(String algorithm) {
        this.algorithm = algorithm;
    }

    /** Returns the format for a value of {@link AccessSettings#ticket_format}. */
    static TicketFormat of(String setting) {
        return switch (setting) {
            case "quorate" -> QUORATE;
            case "proxmox" -> PROXMOX;
            case AccessSettings.AUTO -> PassiveMode.isBelowProxmox() ? PROXMOX : QUORATE;
            default -> {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0}: ticket.format must be auto, quorate or proxmox, not {1}; using auto",
                        AccessSettings.PID,
                        setting);
                yield of(AccessSettings.AUTO);
            }
        };
    }

    String algorithm() {
        return algorithm;
    }
}
