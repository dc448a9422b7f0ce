package org.quorate.cli.client;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;

/**
 * {@code corosync-cfgtool}, {@code corosync-quorumtool}, {@code corosync-cmapctl}: the command of that name in the node. All
 * words but {@code --home DIR} and {@code --json} go there as they are.
 */
public final class CorosyncTool {
    private static final String HOME = "--home";
    private static final String JSON = "--json";

    /** The names of the tools. */
    public static final List<String> NAMES = List.of("corosync-cfgtool", "corosync-quorumtool", "corosync-cmapctl");

    private CorosyncTool() {}

    /**
     * Asks the node.
     *
     * @return exit code of the command
     */
    public static int run(String name, List<String> words) throws StartException {
        if (words.contains("--help")) {
            System.out.print(Commands.help(Commands.model(name, CorosyncToolHelp.spec(name))));
            return 0;
        }
        try {
            var request = Request.of(name, words);
            var input = new FileInputStream(FileDescriptor.in);
            // Only a change of votes asks at a terminal; scripts rely on corosync-cfgtool -H to proceed.
            return name.equals("corosync-quorumtool")
                    ? CommandClient.runWithInput(request.home(), request.command(), input)
                    : CommandClient.run(
                            request.home(),
                            request.command(),
                            input,
                            new FileOutputStream(FileDescriptor.out),
                            new FileOutputStream(FileDescriptor.err));
        } catch (StartException e) {
            throw new StartException(StartException.ENVIRONMENT, e.lines());
        }
    }

    /**
     * Which node is asked, and for what.
     *
     * @param command for the shell of the node
     */
    record Request(Path home, String command) {
        static Request of(String name, List<String> words) throws StartException {
            var home = Optional.<String>empty();
            boolean json = false;
            var rest = new ArrayList<String>();
            for (var word = words.listIterator(); word.hasNext(); ) {
                String text = word.next();
                if (text.equals(JSON)) {
                    json = true;
                } else if (text.startsWith(HOME + "=")) {
                    home = Optional.of(text.substring(HOME.length() + 1));
                } else if (!text.equals(HOME)) {
                    rest.add(text);
                } else if (word.hasNext()) {
                    home = Optional.of(word.next());
                } else {
                    throw StartException.usage(name + ": " + HOME + " needs the home directory of a node");
                }
            }
            for (int i = 1; i < rest.size(); i++) {
                if (name.equals("corosync-cmapctl") && isFile(rest, i)) {
                    rest.set(i, Path.of(rest.get(i)).toAbsolutePath().toString()); // the node has another folder
                }
            }
            var statement = ShellCommand.of(name);
            for (var text : rest) {
                statement.argument(text);
            }
            var command = statement.toString();
            return new Request(NodeSocket.home(name, home), json ? CommandClient.json(command) : command);
        }

        /** Settings, or bytes for a key. */
        private static boolean isFile(List<String> words, int at) {
            var before = words.get(at - 1);
            return before.equals("-p")
                    || before.equals("bin")
                            && words.contains("-s")
                            && !words.get(at).equals("-");
        }
    }
}
