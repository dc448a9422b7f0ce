package org.quorate.cli.client;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code quorate plugin} commands that a running node executes in its shell. */
public final class RolloutCommands {
    private static final String PROGRAM = "quorate plugin";

    private RolloutCommands() {}

    abstract static class NodeCommand implements Callable<Integer> {
        @Option(
                names = "--home",
                paramLabel = "DIR",
                description = "Home directory of the node. Default: $QUORATE_HOME.")
        private @Nullable String home;

        abstract String commandLine() throws StartException;

        static ShellCommand command(String name) {
            return new ShellCommand(PROGRAM, "plugin:" + name);
        }

        @Override
        public final Integer call() throws StartException {
            var command = commandLine();
            return CommandClient.run(
                    NodeSocket.home(PROGRAM, Optional.ofNullable(home)),
                    command,
                    InputStream.nullInputStream(),
                    new FileOutputStream(FileDescriptor.out),
                    new FileOutputStream(FileDescriptor.err));
        }
    }

    /** {@code quorate plugin install}. */
    @Command(
            header = "Install or update a plugin on all nodes.",
            description = "Updates one node at a time, and rolls all nodes back if one fails.")
    public static final class Install extends NodeCommand {
        @Option(names = "--sha256", paramLabel = "HEX", description = "Refuse the file unless it has this digest.")
        private @Nullable String sha256;

        @Parameters(
                paramLabel = "FILE",
                description = "The plugin's JAR file, at most 64 MiB. The node must be able to read it.")
        private String file = "";

        /** Creates the command. */
        public Install() {}

        @Override
        String commandLine() throws StartException {
            return command("install")
                    .option("--sha256", sha256)
                    .argument(Path.of(file).toAbsolutePath().toString())
                    .toString();
        }
    }

    /** {@code quorate plugin list}. */
    @Command(header = "Show the version and state of each plugin on each node.")
    public static final class ListPlugins extends NodeCommand {
        @Option(names = "--json", description = "Print the result as JSON.")
        private boolean json;

        /** Creates the command. */
        public ListPlugins() {}

        @Override
        String commandLine() {
            var line = command("list").toString();
            return json ? CommandClient.json(line) : line;
        }
    }

    /** {@code quorate plugin rollback}. */
    @Command(header = "Return all nodes to the previous version of a plugin.")
    public static final class Rollback extends NodeCommand {
        @Parameters(paramLabel = "NAME", description = "The symbolic name of the plugin.")
        private String name = "";

        /** Creates the command. */
        public Rollback() {}

        @Override
        String commandLine() throws StartException {
            return command("rollback").argument(name).toString();
        }
    }

    /** {@code quorate plugin remove}. */
    @Command(
            header = "Remove a plugin from all nodes.",
            description = "If it replaced a built-in bundle, that bundle is restored.")
    public static final class Remove extends NodeCommand {
        @Parameters(paramLabel = "NAME", description = "The symbolic name of the plugin.")
        private String name = "";

        /** Creates the command. */
        public Remove() {}

        @Override
        String commandLine() throws StartException {
            return command("remove").argument(name).toString();
        }
    }
}
