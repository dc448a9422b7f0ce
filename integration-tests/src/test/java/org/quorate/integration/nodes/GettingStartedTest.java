package org.quorate.integration.nodes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code docs/getting-started.md} as written, and checks the output that the page shows. */
@Tag("system")
class GettingStartedTest {
    private static final Pattern STEP = Pattern.compile("(?m)^ {4}\\$ (.+)\n((?: {4}(?!\\$ ).+\n)*)");
    private static final Program QUORATE = Program.ofDistribution();

    @TempDir
    Path directory;

    private final StringBuilder exports = new StringBuilder();

    @AfterEach
    void stopTheDemo() throws IOException, InterruptedException {
        QUORATE.run("demo", "--stop", "--dir", directory.resolve("demo").toString());
    }

    @Test
    void theCommandsPrintWhatThePageShows() throws IOException, InterruptedException {
        var page = Files.readString(Path.of("../docs/getting-started.md"));
        assertThat(STEP.matcher(page).replaceAll(""))
                .as("text outside the steps")
                .doesNotContain("\n    ", "```");

        for (var step : STEP.matcher(page).results().toList()) {
            var command = step.group(1);
            var shown = step.group(2);
            if (command.startsWith("export ")) {
                exports.append(command).append('\n');
            } else if (shown.isEmpty()) {
                run(command);
            } else {
                // The page shows output only for queries. A node may answer one before it has applied the last change.
                Await.match(pattern(shown), () -> normalized(run(command)));
            }
        }

        assertThat(directory.resolve("demo/n3")).isDirectory();
        assertThat(ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
                .as("processes after the last step")
                .noneMatch(line -> line.contains(directory.toString()));
    }

    private String run(String command) throws IOException, InterruptedException {
        var script = "cd \"$1\"; PATH=$2:$PATH\n" + exports + command;
        var bin = QUORATE.path().resolveSibling(".").toString();
        var result =
                new Program(Path.of("bash")).run("-eo", "pipefail", "-c", script, "bash", directory.toString(), bin);
        assertThat(result.exitCode()).as("%s: %s", command, result).isZero();
        return result.output();
    }

    /** Returns a pattern for the whole output, in which {@code ...} stands for any text. */
    private static String pattern(String shown) {
        return Stream.of(normalized(shown).split("\\.{3}", -1))
                .map(Pattern::quote)
                .collect(joining(".*", "^", "$"));
    }

    private static String normalized(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
