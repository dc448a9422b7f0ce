package org.quorate.ha.command;

import org.quorate.spi.operation.Lenient;
import org.quorate.spi.rest.Field;

/** The name of a group or rule. */
public record SectionName(
        @Lenient @Field(value = "name", pattern = PATTERN, rule = RULE)
        String text) {
    static final String PATTERN = "[A-Za-z0-9][A-Za-z0-9_.-]*";
    static final String RULE = "letters, digits, '_', '.' and '-', beginning with a letter or digit";
}
