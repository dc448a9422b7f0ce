package org.quorate.cli.pve;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.launcher.StartException;

/**
 * A command line, split into the options of the program and the arguments for the node. Nothing after {@code --} is interpreted.
 *
 * @param arguments the subcommand and its arguments
 */
record Invocation(Optional<Path> home, boolean json, boolean help, List<String> arguments) {
    private static final String HOME = "--home";

    static Invocation parse(String program, List<String> line) throws StartException {
        var home = Optional.<String>empty();
        boolean json = false;
        boolean help = false;
        var arguments = new ArrayList<String>();
        for (var rest = line.iterator(); rest.hasNext(); ) {
            var argument = rest.next();
            switch (argument) {
                case "--" -> {
                    arguments.add(argument);
                    rest.forEachRemaining(arguments::add);
                }
                case "--json" -> json = true;
                case "--help", "-help", "-h" -> help = true;
                case HOME -> home = Optional.of(rest.hasNext() ? rest.next() : "");
                case String text
                when text.startsWith(HOME + "=") -> home = Optional.of(text.substring(HOME.length() + 1));
                default -> arguments.add(argument);
            }
        }
        if (home.filter(String::isEmpty).isPresent()) {
            throw StartException.usage(program + ": " + HOME + " needs the home directory of a node");
        }
        return new Invocation(home.map(Path::of), json, help, arguments);
    }

    /** Returns the statement that runs a shell command with exactly these arguments. */
    static String statement(String command, List<String> arguments, boolean json) {
        var call = "quorate:__call " + command
                + arguments.stream()
                        .map(argument -> " '" + URLEncoder.encode(argument, StandardCharsets.UTF_8) + "'")
                        .collect(Collectors.joining());
        return json ? "json (" + call + ")" : call;
    }
}
