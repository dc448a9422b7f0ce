package org.quorate.pve.edit;

import java.util.Optional;
import org.quorate.spi.operation.Reply;

/** A problem with the severity {@code error} or {@code warning}. It has no line if it concerns the whole file. */
public record LineProblem(Optional<Integer> line, String severity, String message) implements Reply {
    /** Creates a problem; line 0 stands for the whole file. */
    public static LineProblem of(int line, boolean error, String message) {
        return new LineProblem(Optional.of(line).filter(number -> number > 0), error ? "error" : "warning", message);
    }

    /** Returns whether the content is invalid. */
    public boolean isError() {
        return severity.equals("error");
    }
}
