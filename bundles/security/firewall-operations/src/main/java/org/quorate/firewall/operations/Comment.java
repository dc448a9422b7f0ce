package org.quorate.firewall.operations;

import java.util.Optional;
import org.quorate.spi.rest.Field;

/** The {@code comment} parameter of an entry in a firewall file. */
public record Comment(
        @Field(value = "comment", pattern = "[^\\x00-\\x1f]*", rule = "one line of text", longest = 1024)
        Optional<String> comment) {
    String text() {
        return comment.orElse("").strip();
    }
}
