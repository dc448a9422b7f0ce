package org.quorate.fence.command;

import java.util.Optional;
import org.quorate.spi.operation.Name;
import org.quorate.spi.rest.Field;

/** The {@code revision} parameter of an operation on the staged file. */
public record Revision(
        @Name("revision")
        @Field(
                value = "refuse the request if the staged or the active file has changed since this revision",
                pattern = "[0-9]+-[0-9]+",
                rule = "a revision from an earlier reply")
        Optional<String> expected) {}
