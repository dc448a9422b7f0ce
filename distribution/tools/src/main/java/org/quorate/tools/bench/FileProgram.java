package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/**
 * {@code fsbench} of the peer scripts, one process for each folder. It takes less of the processors than threads of this
 * program, which the nodes share.
 */
final class FileProgram implements FileLoad {
    private static final int SPARE_SECONDS = 60;
    private static final Pattern OF_ANOTHER_PROCESS = Pattern.compile("/proc/([0-9]+)/root(/.*)");

    private final Path program;
    private final Children children;

    FileProgram(Path program, Children children) {
        this.program = program;
        this.children = children;
    }

    @Override
    public Result run(List<Path> folders, Operation operation, int writers, Duration time)
            throws StartException, InterruptedException {
        for (Path folder : folders) {
            try {
                operation.prepare(folder);
            } catch (IOException e) {
                throw StartException.environment(folder + ": " + Reason.of(e));
            }
        }
        return result(Parallel.on(
                IntStream.range(0, folders.size()).boxed().toList(),
                number -> work(folders.get(number), operation, writers / folders.size(), time)));
    }

    /** Of several, the times of the slowest count. */
    static Result result(List<KeyValues> answers) throws StartException {
        long operations = 0;
        double seconds = 0;
        double p50 = 0;
        double p99 = 0;
        for (KeyValues answer : answers) {
            if (answer.number("errors") > 0) {
                throw StartException.environment("fsbench: " + answer.values());
            }
            operations += (long) answer.number("ops");
            seconds = Math.max(seconds, answer.number("secs"));
            p50 = Math.max(p50, answer.number("p50_us") / 1000);
            p99 = Math.max(p99, answer.number("p99_us") / 1000);
        }
        return new Result(operations, seconds, p50, p99);
    }

    private KeyValues work(Path folder, Operation operation, int writers, Duration time) throws StartException {
        var words = new ArrayList<>(in(folder, program));
        words.addAll(List.of(
                word(operation),
                Integer.toString(writers),
                Long.toString(time.toSeconds()),
                Integer.toString(operation.writes() ? operation.bytes() : Operation.STOCK)));
        var answer = children.run(words, SPARE_SECONDS + (int) time.toSeconds());
        if (answer.exitCode() != 0) {
            throw StartException.environment("fsbench in " + folder + " exited with code " + answer.exitCode() + ": "
                    + answer.text().strip());
        }
        return KeyValues.parse(answer.text());
    }

    /**
     * A program and its folder. Where that is among the mounts of another process it runs there, as it did for pmxcfs's figures: the way
     * through {@code /proc} would be walked for each file.
     */
    static List<String> in(Path folder, Path program) {
        var other = OF_ANOTHER_PROCESS.matcher(folder.toString());
        return other.matches()
                ? List.of("nsenter", "--mount", "--target=" + other.group(1), program.toString(), other.group(2))
                : List.of(program.toString(), folder.toString());
    }

    private static String word(Operation operation) {
        return switch (operation) {
            case CREATE -> "create";
            case OVERWRITE, OVERWRITE_LARGE -> "overwrite";
            case REPLACE -> "rename";
            case READ -> "read";
            case LIST -> "list";
            case LIST_ATTRIBUTES -> "liststat";
        };
    }
}
