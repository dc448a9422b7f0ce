package org.quorate.cli.client;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.access.Invitation;
import org.quorate.cli.netcheck.NetcheckProgram;
import org.quorate.cli.options.Commands;
import org.quorate.config.AuthKey;
import org.quorate.config.LocalAddresses;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;
import org.quorate.netcheck.CheckPlan;

/** {@code pvecm --home DIR [--json] COMMAND}. Exit code 2 means not quorate, so whatever is wrong is 1. */
public final class PvecmProgram {
    private static final String JSON = Outcome.JSON;
    private static final String NETCHECK = "netcheck";
    private static final String ADDNODE = "addnode";
    private static final String TOKEN = "token";
    private static final String UPDATECERTS = "updatecerts";

    /** Options that not all commands have, with those that do. */
    private static final Map<String, Set<String>> VALUED = valued();

    private static final Map<String, Set<String>> FLAGS = Map.of(
            "--long", Set.of(NETCHECK),
            "--multicast", Set.of(NETCHECK),
            "--force", Set.of(UPDATECERTS, ADDNODE),
            "--silent", Set.of(UPDATECERTS),
            "--unmerge-known-hosts", Set.of(UPDATECERTS));

    private PvecmProgram() {}

    private static Map<String, Set<String>> valued() {
        var options = new TreeMap<>(Map.of(
                "--count", Set.of(NETCHECK),
                "--without", Set.of("explain"),
                "--minutes", Set.of(TOKEN)));
        LinkOptions.and("--nodeid", "--votes", "--new_node_ip", "--apiversion")
                .forEach(option -> options.put(option, Set.of(ADDNODE)));
        return options;
    }

    /**
     * Asks the node.
     *
     * @return 0 quorate, 2 not quorate, 1 error
     */
    public static int run(List<String> given) throws StartException {
        List<String> words;
        try {
            words = new OldOptions(LocalAddresses.system(), System.err::println).renewed(given);
            if (name(words).isEmpty() || PvecmHelp.isWanted(words)) {
                return PvecmHelp.of(name(words), words);
            }
            var local = local(name(words), words);
            if (local.isPresent()) {
                return local.getAsInt();
            }
        } catch (StartException e) {
            throw new StartException(StartException.ENVIRONMENT, e.lines()); // 2 means not quorate
        }
        if (!words.isEmpty() && words.getFirst().equals(NETCHECK) && !knowsHome(words)) {
            return NetcheckProgram.run(words.subList(1, words.size())); // between machines that are no cluster
        }
        Path home;
        String command;
        try {
            var valued = new TreeSet<>(VALUED.keySet());
            valued.add("--home");
            var flags = new TreeSet<>(FLAGS.keySet());
            flags.add(JSON);
            var arguments = Arguments.parse("pvecm", words, valued, flags);
            command = command(arguments);
            home = NodeSocket.home("pvecm", arguments.value("--home"));
        } catch (StartException e) {
            // a check of the network counts no votes, so 2 may mean what it means elsewhere
            int code = words.contains(NETCHECK) ? e.exitCode() : StartException.ENVIRONMENT;
            throw new StartException(code, e.lines());
        }
        return CommandClient.run(
                home,
                command,
                InputStream.nullInputStream(),
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err));
    }

    /** Those that do more than to ask the node, or need none. A switch, as a table would load what each of them needs. */
    private static OptionalInt local(String name, List<String> words) throws StartException {
        return switch (name) {
            case "create", "add", "leave", "worker" -> OptionalInt.of(membership(name, words));
            case "import" -> OptionalInt.of(ImportProgram.run(words));
            case "sshkeys" -> OptionalInt.of(SshKeysProgram.run(words));
            case "qdevice" -> OptionalInt.of(DeviceProgram.run(words));
            case "mtunnel" -> OptionalInt.of(TunnelProgram.run(words));
            case "keygen" -> OptionalInt.of(keygen(words));
            case "apiver" -> OptionalInt.of(apiver(words));
            case "help" -> OptionalInt.of(PvecmHelp.run(words));
            default -> OptionalInt.empty();
        };
    }

    private static int membership(String name, List<String> words) throws StartException {
        var command = MembershipCommands.command(name);
        if (command.isEmpty()) {
            return MembershipCommands.run(name, words);
        }
        var arguments = new ArrayList<>(words);
        arguments.remove(name);
        return Commands.run("pvecm " + name, command.get(), arguments);
    }

    /** Of the calls by which nodes join. */
    private static int apiver(List<String> words) throws StartException {
        var arguments = Arguments.parse("pvecm apiver", words, Set.of("--home"), Set.of(JSON));
        if (arguments.rest().size() > 1) {
            throw StartException.usage(
                    "pvecm apiver: unexpected " + arguments.rest().get(1));
        }
        System.out.println(Invitation.API_VERSION);
        return 0;
    }

    /** {@code -s} as corosync-keygen has it; a file that is there is replaced only with {@code -f}. */
    private static int keygen(List<String> words) throws StartException {
        var arguments = Arguments.parse("pvecm keygen", words, Set.of("-s", "--home"), Set.of("-f", JSON));
        if (arguments.rest().size() != 2) {
            throw StartException.usage("pvecm keygen: give one file");
        }
        int size = arguments.number("-s", AuthKey.USUAL_BYTES, AuthKey.LEAST_BYTES, AuthKey.MOST_BYTES);
        try {
            var file = Path.of(arguments.rest().getLast());
            AuthKey.generate(file, size, arguments.has("-f"));
            if (arguments.has(JSON)) {
                new Outcome("", Map.of("file", file.toString(), "bytes", size)).print(arguments);
            }
            return 0;
        } catch (IOException e) {
            throw StartException.environment("pvecm keygen: " + e.getMessage());
        }
    }

    /** The first word that neither is an option nor the value of one. */
    private static String name(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            if (!word.startsWith("-")) {
                return word;
            }
            if (word.startsWith("--") && !word.contains("=") && !Switches.has(word.substring(2))) {
                i++;
            }
        }
        return "";
    }

    private static boolean knowsHome(List<String> words) {
        return NodeSocket.isGiven()
                || words.stream().anyMatch(word -> word.equals("--home") || word.startsWith("--home="));
    }

    /** For the shell of the node. */
    private static String command(Arguments arguments) throws StartException {
        var words = arguments.rest();
        var name = words.isEmpty() ? "" : words.getFirst();
        checkWords(name, words.subList(Math.min(1, words.size()), words.size()));
        var command = new StringBuilder("pvecm:").append(name);
        boolean json = arguments.has(JSON);
        if (json && name.equals(NETCHECK)) {
            command.append(' ').append(JSON); // it says more than its result
            json = false;
        }
        options(name, arguments, command);
        for (var word : words.subList(1, words.size())) {
            command.append(' ').append(quoted(name.equals("config") && !word.equals("plan") ? absolute(word) : word));
        }
        return json ? CommandClient.json(command.toString()) : command.toString();
    }

    private static void options(String name, Arguments arguments, StringBuilder command) throws StartException {
        for (var option : VALUED.entrySet()) {
            var value = arguments.value(option.getKey());
            if (value.isPresent()) {
                checkOwner(option, name);
                command.append(' ').append(option.getKey()).append(' ').append(quoted(value.get()));
            }
        }
        for (var option : FLAGS.entrySet()) {
            if (arguments.has(option.getKey())) {
                checkOwner(option, name);
                command.append(' ').append(option.getKey());
            }
        }
        arguments.number("--count", 1, 1, CheckPlan.MOST_COUNT);
    }

    private static void checkOwner(Map.Entry<String, Set<String>> option, String name) throws StartException {
        if (!option.getValue().contains(name)) {
            throw StartException.usage(
                    "pvecm: " + option.getKey() + " is for " + String.join(" and ", new TreeSet<>(option.getValue())));
        }
    }

    private static void checkWords(String command, List<String> words) throws StartException {
        switch (command) {
            case "status", "nodes", "explain", TOKEN, UPDATECERTS -> {
                if (!words.isEmpty()) {
                    throw StartException.usage("pvecm " + command + ": unexpected " + words.getFirst());
                }
            }
            case "expected" -> {
                if (words.size() != 1 || !words.getFirst().matches("[1-9][0-9]{0,8}")) {
                    throw StartException.usage("pvecm expected: give one number of votes, at least 1");
                }
            }
            case ADDNODE, "delnode" -> {
                if (words.size() != 1) {
                    throw StartException.usage("pvecm " + command + ": give the name of one node");
                }
            }
            case "config" -> {
                if (words.size() != 2 || !words.getFirst().equals("plan")) {
                    throw StartException.usage("pvecm config: give plan and one file");
                }
            }
            case NETCHECK -> {}
            default -> throw PvecmHelp.unknown(command);
        }
    }

    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().toString();
    }

    private static String quoted(String word) throws StartException {
        if (word.contains("'")) {
            throw StartException.usage("pvecm: found " + word + ", in which there must be no '");
        }
        return "'" + word + "'";
    }
}
