package org.quorate.tools;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cli.Main;
import org.quorate.launcher.StartException;
import org.quorate.shell.corosync.Options.Syntax;

/** The options that each program takes: those of Quorate tell it who gives a wrong one. */
public final class KnownOptions {
    private static final String WRONG = "--no-such-option";
    private static final String KNOWN = "; valid options are ";

    private static final List<String> OF_PVECM =
            List.of("status", "create", "import", "add", "sshkeys", "mtunnel", "keygen", "apiver", "help");

    /** One of corosync 2, which does nothing, and the letter that --force has inside. */
    private static final Set<String> HIDDEN = Set.of("-r", "-F");

    private KnownOptions() {}

    /** By program. */
    public static Map<String, SortedSet<String>> all() {
        System.setProperty("quorate.distribution", ".");
        var all = new TreeMap<String, SortedSet<String>>();
        for (var program : List.of("demo", "node", "shell", "export", "import", "netcheck", "bench", "simulate")) {
            all.put(program, of(program));
        }
        all.put("pvecm", new TreeSet<>());
        OF_PVECM.forEach(command -> all.get("pvecm").addAll(of("pvecm", command)));
        for (var tool : Syntax.ALL) {
            all.put(tool.name(), tool.words());
            all.get(tool.name()).removeAll(HIDDEN);
        }
        return all;
    }

    private static SortedSet<String> of(String... words) {
        try {
            var code =
                    Main.run(Stream.concat(Stream.of(words), Stream.of(WRONG)).toList());
            throw new AssertionError(String.join(" ", words) + " took a wrong option, and ended with " + code);
        } catch (StartException e) {
            var message = String.join("\n", e.lines());
            if (!message.contains(KNOWN)) {
                throw new AssertionError(message, e);
            }
            return new TreeSet<>(Arrays.asList(message.split(KNOWN)[1].split(", ")));
        }
    }
}
