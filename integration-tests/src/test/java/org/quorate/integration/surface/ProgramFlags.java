package org.quorate.integration.surface;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.integration.nodes.Program;

/** Lists the commands of a distribution's programs, such as {@code pveum user add}, with their flags. */
final class ProgramFlags {
    private static final Pattern TABLE_ROW = Pattern.compile("'(.+)'\\) words='.*' options='(.*)' ;;");
    private static final Pattern USAGE = Pattern.compile("(?m)^  ([a-z-]+) +(.*(\\n {9}[\\[|].*)*)");
    private static final Pattern PVECM_COMMANDS =
            Pattern.compile("^(?:\\[?--(?:home DIR|json)]? )*([a-z]+(?: \\| [a-z]+)?)");

    private final Map<String, Set<String>> commands = new TreeMap<>();
    private final Path bin;

    private ProgramFlags(Path distribution) {
        bin = distribution.resolve("bin");
    }

    static Map<String, Set<String>> of(Path distribution) throws IOException, InterruptedException {
        var result = new ProgramFlags(distribution);
        var completions = distribution.resolve("share/bash-completion/completions");
        if (!Files.exists(distribution.resolve("lib/picocli.jar"))) {
            result.readHelp();
            return result.commands;
        }
        try (var programs = Files.list(result.bin)) {
            for (var program : programs.toList()) {
                var name = program.getFileName().toString();
                var script = Files.readString(completions.resolve(name));
                if (script.contains("_picocli_")) {
                    result.readCompletion(script, name, "_picocli_" + name);
                } else {
                    result.readTable(script);
                }
            }
        }
        return result.commands;
    }

    /** Reads the table of a Bash completion. As in release 0.2.0, a third word of {@code ha-manager} counts as an argument. */
    private void readTable(String script) {
        for (var row : TABLE_ROW.matcher(script).results().toList()) {
            var name = row.group(1);
            boolean onlyGroup = row.group(2).equals("--help") && script.contains("'" + name + " ");
            if (!onlyGroup && !(name.startsWith("quorate ") && isProgram(name.split(" ", -1)[1]))) {
                add(name.replaceFirst("^(ha-manager \\S+) .*", "$1"), row.group(2));
            }
        }
    }

    /** Reads a function of the Bash completion of release 0.2.0, which picocli generated. */
    private void readCompletion(String script, String command, String function) throws IOException {
        var body = Pattern.compile("(?s)function " + Pattern.quote(function)
                        + "\\(\\) \\{.*?local commands=\"(.*?)\"(.*?local arg_opts=.*?)\n")
                .matcher(script);
        if (!body.find()) {
            throw new IOException("the completion lacks the function " + function);
        }
        if (body.group(1).isEmpty()) {
            add(command, body.group(2));
            return;
        }
        for (var name : body.group(1).split(" ", -1)) {
            if (!(command.equals("quorate") && isProgram(name))) {
                readCompletion(script, command + " " + name, function + "_" + name.replace("-", ""));
            }
        }
    }

    /** Reads the usage lines of {@code quorate help}, because release 0.1.0 has no picocli model. */
    private void readHelp() throws IOException, InterruptedException {
        var help = new Program(bin.resolve("quorate")).run("help").output();
        for (var usage : USAGE.matcher(help).results().toList()) {
            var name = usage.group(1);
            var subcommands = PVECM_COMMANDS.matcher(usage.group(2));
            if (name.equals("pvecm") && subcommands.find()) {
                List.of(subcommands.group(1).split(" \\| "))
                        .forEach(subcommand -> add("pvecm " + subcommand, usage.group(2)));
            } else {
                add(isProgram(name) ? name : "quorate " + name, usage.group(2));
            }
        }
    }

    private boolean isProgram(String name) {
        return Files.exists(bin.resolve(name));
    }

    private void add(String command, String text) {
        Inventory.flags(text).forEach(commands.computeIfAbsent(command, _ -> new TreeSet<>())::add);
    }
}
