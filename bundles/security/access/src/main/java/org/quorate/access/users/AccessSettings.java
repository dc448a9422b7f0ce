package org.quorate.access.users;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/** The settings of logins. */
@ObjectClassDefinition(name = "Logins")
@interface AccessSettings {
    String PID = "org.quorate.access";
    String AUTO = "auto";

    @AttributeDefinition(
            name = "Ticket format",
            description = "With proxmox, the node issues and accepts the tickets and CSRF tokens of Proxmox VE."
                    + " auto means proxmox with --proxmox, and otherwise quorate.",
            options = {@Option(value = AUTO), @Option(value = "quorate"), @Option(value = "proxmox")})
    String ticket_format() default AUTO;
}
