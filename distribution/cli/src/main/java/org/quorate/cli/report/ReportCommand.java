package org.quorate.cli.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.archive.TarWriter;
import org.quorate.cli.client.BoundedCommands;
import org.quorate.cli.client.CommandClient.Answer;
import org.quorate.cli.client.NodeLocation;
import org.quorate.cli.options.JsonOption;
import org.quorate.input.IoErrors;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeReplacement;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate report}. Every text passes the {@link Redactor} on its way into the archive. */
@Command(
        header = "Write a support archive without secrets.",
        description =
                "The tar.gz file has versions, status, findings, events, logs and configuration of a running or stopped node."
                        + " Passwords, tokens, keys and the options of agents are masked; names and addresses are not.")
public final class ReportCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorate report";
    private static final String DIRECTORY = "quorate-report/";

    private static final List<String> SHELL_COMMANDS = List.of(
            "node:state",
            "pvecm:status",
            "pvecm:explain",
            "status:versions",
            "ring:status",
            "ring:links",
            "ring:matrix",
            "transport:list",
            "config:status",
            "config:warnings",
            "tree:status",
            "tree:locks",
            "tree:conflicts",
            "fence:status",
            "fence:history",
            "ha:status",
            "status:log -n 500",
            "bundle:list",
            "bundle:diag",
            "plugin:list",
            "task:list");

    private static final List<String> PROGRAM_COMMANDS = List.of("doctor", "timeline");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** After this many timeouts, the node is taken to be stalled. */
    private static final int MAX_TIMEOUTS = 2;

    private static final int MAX_LOG_BYTES = 16 << 20;

    @Mixin
    private NodeLocation location = new NodeLocation();

    @Mixin
    private JsonOption output = new JsonOption();

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The archive to create. Default: quorate-report-HOST-TIME.tar.gz in the current directory.")
    private @Nullable Path file;

    private final List<String> notes = new ArrayList<>();

    @Override
    public Integer call() throws StartException {
        var home = location.home(PROGRAM);
        if (!Files.isDirectory(home.resolve("db")) && !Files.isDirectory(home.resolve("etc"))) {
            throw StartException.usage(PROGRAM + ": " + home + " is not the home directory of a node; check --home");
        }
        if (Files.exists(home.resolve("db")) && !Files.isReadable(home.resolve("db"))) {
            throw StartException.environment(PROGRAM + ": the secrets in " + home
                    + " cannot be read, and so cannot be masked; run the command as the node's user");
        }
        try {
            var target = file != null
                    ? file
                    : Path.of("quorate-report-" + NodeLocation.hostName() + "-" + HomeReplacement.stamp() + ".tar.gz")
                            .toAbsolutePath();
            TarWriter.checkTarget(PROGRAM, target);
            write(home, target);
            output.print(
                    "wrote " + target + "; secrets are masked, but names and addresses are not",
                    Map.of("file", target.toString()));
            return 0;
        } catch (IOException e) {
            throw StartException.environment(
                    PROGRAM + ": " + IoErrors.withPath(e) + "; check permissions and free space");
        }
    }

    private record Archive(TarWriter tar, Redactor redactor) {
        /** Adds bytes that were decoded by {@link Redactor#text}. */
        void addRaw(String name, String text) throws IOException {
            tar.add(DIRECTORY + name, redactor.redact(text).getBytes(ISO_8859_1));
        }

        void add(String name, String text) throws IOException {
            addRaw(name, Redactor.text(text.getBytes(UTF_8)));
        }
    }

    private void write(Path home, Path target) throws IOException {
        var redactor = new Redactor();
        var configuration = new Configuration(home, redactor, notes).collect();
        try (var tar = new TarWriter(target)) {
            var archive = new Archive(tar, redactor);
            archive.add("versions.txt", versions(home));
            for (var entry : configuration.entrySet()) {
                archive.addRaw(entry.getKey(), entry.getValue());
            }
            addStatus(archive, home);
            addLogs(archive, home);
            archive.add("notes.txt", notes.isEmpty() ? "The report is complete.\n" : String.join("\n", notes) + "\n");
            tar.commit();
        }
        notes.forEach(note -> System.err.println("warning: " + note));
    }

    private static String versions(Path home) throws IOException {
        var lines = new ArrayList<String>();
        lines.add("Created: " + Instant.now());
        lines.add("Host: " + NodeLocation.hostName());
        lines.add("Home: " + home);
        lines.add("Java: " + System.getProperty("java.vm.name") + " " + Runtime.version());
        lines.add("System: " + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch"));
        lines.add("Processors: " + Runtime.getRuntime().availableProcessors());
        lines.add("Free bytes in the home: " + Files.getFileStore(home).getUsableSpace());
        var directories = new ArrayList<>(List.of(home.resolve("deploy")));
        var distribution = System.getProperty("quorate.distribution");
        if (distribution != null) {
            directories.add(Path.of(distribution, "system"));
        }
        for (var directory : directories) {
            FileTrees.children(directory).stream()
                    .map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .forEach(lines::add);
        }
        return String.join("\n", lines) + "\n";
    }

    private void addStatus(Archive archive, Path home) throws IOException {
        if (!NodeLocation.isRunning(home)) {
            notes.add("the node is not running, so the report has no output of its status commands");
        } else {
            int timeouts = 0;
            for (var command : SHELL_COMMANDS) {
                var answer = BoundedCommands.shell(home, command, TIMEOUT);
                addAnswer(archive, command, answer);
                if (answer.exitCode() == BoundedCommands.TIMED_OUT && ++timeouts == MAX_TIMEOUTS) {
                    notes.add("the node does not respond, so the remaining commands were skipped");
                    return;
                }
            }
        }
        var program = Path.of(System.getProperty("quorate.distribution", "."), "bin/quorate")
                .toString();
        for (var command : PROGRAM_COMMANDS) {
            addAnswer(
                    archive,
                    command,
                    BoundedCommands.program(List.of(program, command, "--home", home.toString()), TIMEOUT));
        }
    }

    private void addAnswer(Archive archive, String command, Answer answer) throws IOException {
        var name = "status/" + command.split(" ", 2)[0].replace(':', '-') + ".txt";
        archive.add(name, answer.output() + answer.errors());
        // A node lacks the commands of the features that it omits.
        if (answer.exitCode() != 0 && !answer.errors().startsWith("command not found")) {
            notes.add("'" + command + "' exited with code " + answer.exitCode() + "; see " + name);
        }
    }

    /** The output of agents and tasks is left out, because other programs can print anything. */
    private void addLogs(Archive archive, Path home) throws IOException {
        var logs = new ArrayList<>(FileTrees.children(home.resolve("log")));
        logs.removeIf(log -> !log.getFileName().toString().matches("quorate\\.log(\\.[0-9]+)?"));
        FileTrees.children(home.resolve("log/events")).stream()
                .filter(log -> log.toString().endsWith(".jsonl"))
                .forEach(logs::add);
        for (var log : logs) {
            var name = home.relativize(log).toString();
            if (!Files.isRegularFile(log, LinkOption.NOFOLLOW_LINKS)) {
                notes.add(name + " is not a regular file, and is left out");
                continue;
            }
            String text;
            try {
                text = tail(log, name);
            } catch (IOException e) {
                notes.add(name + " cannot be read: " + IoErrors.describe(e));
                continue;
            }
            archive.addRaw(name, text);
        }
    }

    private String tail(Path log, String name) throws IOException {
        long skipped = Math.max(0, Files.size(log) - MAX_LOG_BYTES);
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(skipped);
            var text = Redactor.text(in.readAllBytes());
            if (skipped == 0) {
                return text;
            }
            notes.add("the first " + skipped + " bytes of " + name + " are left out");
            return text.substring(text.indexOf('\n') + 1); // the end of a cut secret would not be recognized
        }
    }
}
