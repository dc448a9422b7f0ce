package org.quorate.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;

/** Prints the end of the node's log. */
@Component(service = LogTail.class)
@GogoCommand(scope = "log", function = "tail")
public final class LogTail {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Path file;

    /** Reads the log in the given home. */
    @Activate
    public LogTail(@Reference NodeHome home) {
        file = home.log().resolve("quorate.log");
    }

    /** Follows the log across rotations until the command is interrupted or its output is closed. */
    @Descriptor("Prints the last lines of this node's log")
    public void tail(
            @Descriptor("number of lines (default: 20)")
                    @Parameter(
                            names = {"-n", "--lines"},
                            absentValue = "20")
                    int lines,
            @Descriptor("keep printing new lines until Ctrl-C")
                    @Parameter(
                            names = {"-f", "--follow"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean follow)
            throws CommandFailedException, InterruptedException {
        if (lines < 0) {
            throw new IllegalArgumentException("the number of lines must not be negative");
        }
        try {
            print(lines, follow, System.out);
        } catch (NoSuchFileException _) {
            throw new CommandFailedException("log:tail: " + file + " does not exist; restart the node to create it");
        } catch (IOException e) {
            throw new CommandFailedException("log:tail: cannot read " + file + ": " + e.getMessage());
        }
    }

    void print(int lines, boolean follow, PrintStream out) throws IOException, InterruptedException {
        var last = new ArrayDeque<String>();
        var identity = identity();
        var reader = open();
        try {
            drain(reader, line -> {
                last.add(line);
                if (last.size() > lines) {
                    last.remove();
                }
            });
            last.forEach(out::println);
            while (follow && !out.checkError()) {
                Thread.sleep(POLL);
                var current = identity();
                drain(reader, out::println);
                if (!current.isEmpty() && !current.equals(identity)) {
                    reader.close();
                    reader = open();
                    identity = current;
                }
            }
        } finally {
            reader.close();
        }
    }

    private BufferedReader open() throws IOException {
        return new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8));
    }

    /** Log lines can quote text from other nodes, which must not control the terminal. */
    private static void drain(BufferedReader reader, Consumer<String> lines) throws IOException {
        for (var line = reader.readLine(); line != null; line = reader.readLine()) {
            lines.accept(Table.printable(line.replace("\t", "    ")));
        }
    }

    /** Returns a text that changes when the log rotates; empty during the rotation. */
    private String identity() throws IOException {
        try {
            return Objects.toString(
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey());
        } catch (NoSuchFileException _) {
            return "";
        }
    }
}
