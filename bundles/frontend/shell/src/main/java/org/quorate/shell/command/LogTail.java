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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;

/** Prints the end of the node's log. */
@Component
public final class LogTail implements OperationProvider {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Path file;

    /** Reads the log in the given home. */
    @Activate
    public LogTail(@Reference NodeHome home) {
        file = home.log().resolve("quorate.log");
    }

    @Operation("Print the last lines of this node's log.")
    @Command("log tail")
    @ReadOnly
    public void tail(
            @Field("number of lines") @Alias("n") @Default("20") int lines,
            @Field("keep printing new lines, across rotations, until Ctrl-C") @Alias("f") boolean follow)
            throws CommandFailedException, InterruptedException {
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
