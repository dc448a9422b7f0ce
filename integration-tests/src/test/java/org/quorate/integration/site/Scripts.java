package org.quorate.integration.site;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.quorate.integration.corosync.Command;

/** Calls the scripts in {@code src/test/containers}, which also serve for work by hand. */
final class Scripts {
    private Scripts() {}

    static Command command(String script, Object... arguments) {
        var program = Path.of("src/test/containers", script).toAbsolutePath();
        return new Command(Stream.concat(Stream.of(program), Stream.of(arguments))
                .map(Object::toString)
                .toList());
    }

    /** Quotes a text as one word of a shell. */
    static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
