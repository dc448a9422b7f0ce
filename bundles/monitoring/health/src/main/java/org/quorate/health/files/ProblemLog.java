package org.quorate.health.files;

import java.lang.System.Logger.Level;
import java.util.function.BiConsumer;

/** Logs the new problems of one pass over the changed files, up to a limit. */
final class ProblemLog {
    static final int MAX_LINES = 100;

    private final BiConsumer<Level, String> log;
    private int lines;

    ProblemLog(BiConsumer<Level, String> log) {
        this.log = log;
    }

    void changed(FileReport before, FileReport after) {
        for (var problem : after.problems()) {
            if (!before.problems().contains(problem)) {
                var level = switch (problem.severity()) {
                    case INFO -> Level.INFO;
                    case WARNING -> Level.WARNING;
                    case CRITICAL -> Level.ERROR;
                };
                line(level, after.describe(problem));
            }
        }
        if (after.total() > after.problems().size()) {
            line(
                    Level.WARNING,
                    after.path() + ": only " + after.problems().size() + " of " + after.total()
                            + " problems are logged");
        } else if (after.total() == 0) {
            line(Level.INFO, after.path() + ": no problems remain");
        }
    }

    private void line(Level level, String text) {
        lines++;
        if (lines <= MAX_LINES) {
            log.accept(level, text);
        } else if (lines == MAX_LINES + 1) {
            log.accept(Level.WARNING, "further messages about files are omitted; see 'quorate doctor'");
        }
    }
}
