package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * Generates load with {@code fsbench}, one process per directory. It takes less CPU time from the nodes than {@link
 * FileThreads}.
 */
final class FileProgram implements FileLoad {
    private static final int SPARE_SECONDS = 60;
    private static final Pattern OF_ANOTHER_PROCESS = Pattern.compile("/proc/([0-9]+)/root(/.*)");

    private final Path program;
    private final ChildProcesses children;

    FileProgram(Path program, ChildProcesses children) {
        this.program = program;
        this.children = children;
    }

    @Override
    public Result run(List<Path> directories, Operation operation, int writers, Duration time)
            throws StartException, InterruptedException {
        for (Path directory : directories) {
            try {
                operation.prepare(directory);
            } catch (IOException e) {
                throw StartException.environment(directory + ": " + IoErrors.describe(e));
            }
        }
        List<Integer> shares = shares(writers, directories.size());
        return result(Parallel.on(
                IntStream.range(0, shares.size()).boxed().toList(),
                number -> work(directories.get(number), operation, shares.get(number), time)));
    }

    /** Returns the number of writers for each directory that gets any. */
    static List<Integer> shares(int writers, int directories) {
        return IntStream.range(0, Math.min(writers, directories))
                .mapToObj(number -> Math.ceilDiv(writers - number, directories))
                .toList();
    }

    /** Combines the results of several processes, using the times of the slowest. */
    static Result result(List<KeyValues> replies) throws StartException {
        long operations = 0;
        double seconds = 0;
        double p50 = 0;
        double p99 = 0;
        for (KeyValues reply : replies) {
            if (reply.number("errors") > 0) {
                throw StartException.environment("fsbench: " + reply.values());
            }
            operations += (long) reply.number("ops");
            seconds = Math.max(seconds, reply.number("secs"));
            p50 = Math.max(p50, reply.number("p50_us") / 1000);
            p99 = Math.max(p99, reply.number("p99_us") / 1000);
        }
        return new Result(operations, seconds, p50, p99);
    }

    private KeyValues work(Path directory, Operation operation, int writers, Duration time) throws StartException {
        var argv = new ArrayList<>(in(directory, program));
        argv.addAll(List.of(
                word(operation),
                Integer.toString(writers),
                Long.toString(time.toSeconds()),
                Integer.toString(operation.writes() ? operation.bytes() : Operation.PREPARED_FILES)));
        var reply = children.run(argv, SPARE_SECONDS + (int) time.toSeconds());
        if (reply.exitCode() != 0) {
            throw StartException.environment("fsbench in " + directory + " exited with code " + reply.exitCode() + ": "
                    + reply.text().strip());
        }
        return KeyValues.parse(reply.text());
    }

    /**
     * Returns the command and its directory argument. For a directory in another mount namespace, the program runs in
     * that namespace, as it did for the pmxcfs results. This avoids a path walk through {@code /proc} per file.
     */
    static List<String> in(Path directory, Path program) {
        var other = OF_ANOTHER_PROCESS.matcher(directory.toString());
        return other.matches()
                ? List.of("nsenter", "--mount", "--target=" + other.group(1), program.toString(), other.group(2))
                : List.of(program.toString(), directory.toString());
    }

    private static String word(Operation operation) {
        return switch (operation) {
            case CREATE -> "create";
            case OVERWRITE, OVERWRITE_LARGE -> "overwrite";
            case REPLACE -> "rename";
            case UPDATE -> "update";
            case READ -> "read";
            case LIST -> "list";
            case LIST_ATTRIBUTES -> "liststat";
        };
    }
}
