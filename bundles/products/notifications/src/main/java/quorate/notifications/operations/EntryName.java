package quorate.notifications.operations;

import org.quorate.spi.rest.Field;

/** The target or matcher that a call names. */
public record EntryName(
        @Field(
                value = "name of the target or matcher",
                pattern = "\\w[\\w.-]*",
                rule = "letters, digits, '_', '.' and '-'",
                longest = 128)
        String name) {}
