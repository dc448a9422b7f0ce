package org.quorate.ha.command;

import org.quorate.spi.operation.Lenient;
import org.quorate.spi.rest.Field;

/** A service ID as a caller writes it. */
public record ServiceId(
        @Lenient
        @Field(value = "service ID", pattern = "[a-z][a-z0-9-]*:" + SectionName.PATTERN + "|[0-9]{1,9}", rule = RULE)
        String text) {
    static final String HELP = "service ID, such as ocf:web or vm:100, or a VMID";
    private static final String RULE = "TYPE:NAME or the ID of a guest";

    /** Refuses text that has neither form. HA itself checks the type and the name. */
    public ServiceId {
        if (!text.contains(":") && !text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("must be " + RULE);
        }
    }

    boolean hasType() {
        return text.contains(":");
    }
}
