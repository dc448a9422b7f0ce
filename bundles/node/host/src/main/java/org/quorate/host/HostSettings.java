package org.quorate.host;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The files and programs that the host operations use. */
@ObjectClassDefinition(name = "Host")
public @interface HostSettings {
    /** The PID of these settings. */
    String PID = "org.quorate.rest.host";

    /** Returns the file that /nodes/NODE/dns reads and writes. */
    @AttributeDefinition(name = "Resolver file", description = "The file that /nodes/NODE/dns reads and writes.")
    String resolv_conf() default "/etc/resolv.conf";

    /** Returns the file that /nodes/NODE/network reads, if it exists. */
    @AttributeDefinition(
            name = "Interfaces file",
            description = "The file that /nodes/NODE/network reads, if it exists.")
    String interfaces() default "/etc/network/interfaces";

    /** Returns the program that lists disks. */
    @AttributeDefinition(name = "lsblk", description = "The program that lists disks.")
    String lsblk() default "lsblk";

    /** Returns the program that reads SMART data, version 7 or newer. */
    @AttributeDefinition(name = "smartctl", description = "The program that reads SMART data, version 7 or newer.")
    String smartctl() default "smartctl";

    /** Returns the seconds after which lsblk or smartctl is killed. */
    @AttributeDefinition(
            name = "Disk timeout",
            min = "1",
            description = "Seconds after which lsblk or smartctl is killed.")
    int disk_timeout_seconds() default 10;
}
