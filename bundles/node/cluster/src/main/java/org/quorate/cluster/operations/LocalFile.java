package org.quorate.cluster.operations;

import java.nio.file.Path;
import org.quorate.spi.rest.Field;

/** A file of the node's machine, as a parameter. */
public record LocalFile(
        @Field(value = "path", pattern = "[^\\x00]*", rule = "a path without NUL characters", longest = 4095)
        String text) {
    Path path() {
        return Path.of(text);
    }
}
