package org.quorate.ha.command;

import org.quorate.spi.rest.Field;

/** A service ID as a caller writes it. */
public record ServiceId(
        @Field(
                value = "service ID",
                pattern = "[a-z][a-z0-9-]*:" + SectionName.PATTERN + "|[0-9]{1,9}",
                rule = "TYPE:NAME or the ID of a guest")
        String text) {
    static final String HELP = "service ID, such as ocf:web or vm:100, or a VMID";

    boolean hasType() {
        return text.contains(":");
    }
}
