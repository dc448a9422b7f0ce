package org.quorate.cli;

import java.nio.file.Path;
import java.util.List;
import org.quorate.launcher.StartException;

/** The optional commands of {@code quorate}, found with {@link java.util.ServiceLoader}. */
public interface Tools {
    /** Runs a command and returns its exit code. */
    int run(Path distribution, String command, List<String> arguments) throws StartException;
}
