package org.quorate.firewall.operations;

import org.quorate.spi.rest.Field;

/** The name of an alias, an IP set or a security group, as a parameter. */
public record ObjectName(
        @Field(
                value = "name",
                pattern = "[A-Za-z][A-Za-z0-9_-]{0,63}",
                rule = "a letter, followed by at most 63 letters, digits, - and _")
        String text) {}
