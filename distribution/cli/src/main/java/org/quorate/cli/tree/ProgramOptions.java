package org.quorate.cli.tree;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.options.HomeOption;
import org.quorate.launcher.StartException;

/**
 * The options that belong to the program, and not to the command on the node. Nothing after {@code --} is interpreted.
 *
 * @param rest the other arguments
 */
record ProgramOptions(Optional<Path> home, boolean json, boolean help, List<String> rest) {
    private static final String HOME = "--home";

    static ProgramOptions parse(String program, List<String> line) throws StartException {
        var home = Optional.<String>empty();
        boolean json = false;
        boolean help = false;
        var rest = new ArrayList<String>();
        for (var arguments = line.iterator(); arguments.hasNext(); ) {
            var argument = arguments.next();
            switch (argument) {
                case "--" -> {
                    rest.add(argument);
                    arguments.forEachRemaining(rest::add);
                }
                case "--json" -> json = true;
                case "--help", "-help", "-h" -> help = true;
                case HOME -> home = Optional.of(arguments.hasNext() ? arguments.next() : "");
                case String text
                when text.startsWith(HOME + "=") -> home = Optional.of(text.substring(HOME.length() + 1));
                default -> rest.add(argument);
            }
        }
        if (home.filter(String::isEmpty).isPresent()) {
            throw StartException.usage(program + ": " + HOME + " needs the home directory of a node");
        }
        if (!rest.isEmpty() && rest.getFirst().equals("help")) {
            rest.removeFirst();
            help = true;
        }
        return new ProgramOptions(home.map(Path::of), json, help, rest);
    }

    Path resolveHome(String program) throws StartException {
        return HomeOption.resolve(program, home.orElse(null));
    }
}
