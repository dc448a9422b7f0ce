package org.quorate.integration.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes a command that hangs, with its threads and those of the node that it waits for. */
final class HangReport {
    private static final long JCMD_SECONDS = 20;
    private static final int LINES_PER_THREAD = 10;

    /** The threads that start the node or serve a command, and any that is blocked or runs a virtual thread. */
    private static final Pattern RELEVANT = Pattern.compile(
            "^\"(main|shell|pipe-|Felix(Start|Framework))|BLOCKED|Class initialization monitor|Mounted virtual thread");

    private HangReport() {}

    /** Finds the node by the argument {@code --home}. */
    static String of(Process command, List<String> arguments) throws IOException, InterruptedException {
        return "Threads of the command:\n" + threads(command.pid()) + ofNode(arguments);
    }

    static String ofNode(List<String> arguments) throws IOException, InterruptedException {
        int home = arguments.indexOf("--home") + 1;
        if (home == 0 || home == arguments.size()) {
            return "";
        }
        var pidFile = Path.of(arguments.get(home), "run/quorate.pid");
        return Files.exists(pidFile)
                ? "\nThreads of the node:\n"
                        + threads(Long.parseLong(Files.readString(pidFile).strip()))
                : "";
    }

    private static String threads(long pid) throws IOException, InterruptedException {
        var output = Files.createTempFile("quorate-threads", ".out");
        var program = Path.of(System.getProperty("java.home"), "bin/jcmd").toString();
        var jcmd = new ProcessBuilder(program, Long.toString(pid), "Thread.print")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!jcmd.waitFor(JCMD_SECONDS, TimeUnit.SECONDS) || jcmd.exitValue() != 0) {
                return "process " + pid + " does not answer jcmd: " + shortened(Files.readString(output));
            }
            return Pattern.compile("\n\n")
                    .splitAsStream(Files.readString(output))
                    .filter(RELEVANT.asPredicate())
                    .map(HangReport::shortened)
                    .collect(Collectors.joining("\n"));
        } finally {
            jcmd.destroyForcibly();
            Files.delete(output);
        }
    }

    /** Omits the frames of the JDK, which are much the same in all waiting threads. */
    private static String shortened(String thread) {
        return thread.lines()
                .filter(line -> !line.contains("(java.base@"))
                .map(line -> line.replaceFirst("\" #.*", "\""))
                .limit(LINES_PER_THREAD)
                .collect(Collectors.joining("\n"));
    }
}
