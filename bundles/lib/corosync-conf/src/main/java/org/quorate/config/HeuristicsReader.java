package org.quorate.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.HeuristicsOptions.Command;

/**
 * Reads {@code quorum.device.heuristics}. Mistakes are warnings and not errors: release 0.1.0 accepts anything in this
 * section, and a node must still start with a file that it used before.
 */
final class HeuristicsReader {
    private static final String PATH = "quorum.device.heuristics";
    private static final String EXEC = "exec_";
    private static final List<String> KEYS = List.of("mode", "timeout", "sync_timeout", "interval");
    private static final int MAX_COMMANDS = 32;
    private static final long MIN_MILLIS = 100;

    private final Keys keys;

    HeuristicsReader(CorosyncConf document, Findings findings) {
        this.keys = new Keys(PATH, document.sections(PATH), findings);
    }

    HeuristicsOptions read(QuorumOptions quorum) {
        keys.warnOfRepeated();
        long timeout = quorum.device().map(QuorumOptions.Device::timeoutMillis).orElse(0);
        long syncTimeout =
                quorum.device().map(QuorumOptions.Device::syncTimeoutMillis).orElse(0);
        var mode = mode();
        var commands = commands();
        if (!mode.equals("off") && commands.isEmpty()) {
            keys.warning("mode", "has no effect without a valid command", "add a key such as exec_ping");
        } else if (!keys.has("mode") && !commands.isEmpty()) {
            keys.warning("mode", "is missing, so the commands do not run", "add \"mode: on\"");
        }
        boolean enabled = !mode.equals("off") && quorum.device().isPresent();
        return new HeuristicsOptions(
                enabled ? commands : List.of(),
                mode.equals("on"),
                duration("timeout", timeout / 2),
                duration("sync_timeout", syncTimeout / 2),
                duration("interval", timeout * 3));
    }

    private String mode() {
        var mode = keys.text("mode").orElse("off");
        if (List.of("on", "sync", "off").contains(mode)) {
            return mode;
        }
        keys.warning("mode", "is invalid, so heuristics are off", "set it to on, sync or off");
        return "off";
    }

    private Duration duration(String key, long defaultMillis) {
        var valid = keys.text(key)
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(Long::parseLong)
                .filter(millis -> millis >= MIN_MILLIS);
        if (keys.has(key) && valid.isEmpty()) {
            keys.warning(
                    key, "is invalid, so the default applies", "give a number of milliseconds, at least " + MIN_MILLIS);
        }
        return Duration.ofMillis(valid.orElse(Math.max(MIN_MILLIS, defaultMillis)));
    }

    private List<Command> commands() {
        var commands = new ArrayList<Command>();
        for (var key :
                keys.entries().stream().map(CorosyncConf.Entry::key).distinct().toList()) {
            if (KEYS.contains(key)) {
                continue;
            }
            if (!key.startsWith(EXEC) || key.equals(EXEC)) {
                keys.warning(
                        key, "is an unknown key and has no effect", "use " + String.join(", ", KEYS) + " or exec_NAME");
            } else if (commands.size() == MAX_COMMANDS) {
                keys.warning(key, "is ignored", "use at most " + MAX_COMMANDS + " commands");
            } else {
                command(key).ifPresent(commands::add);
            }
        }
        return commands;
    }

    private Optional<Command> command(String key) {
        var arguments = split(keys.text(key).orElse("")).orElse(null);
        if (arguments == null) {
            keys.warning(key, "is ignored, because it ends inside quotes or with a backslash", "complete the command");
            return Optional.empty();
        }
        if (arguments.isEmpty() || !arguments.getFirst().startsWith("/")) {
            keys.warning(key, "is ignored", "begin it with the absolute path of a program");
            return Optional.empty();
        }
        if (arguments.stream().anyMatch(argument -> argument.matches("'.*|[|;<>]|&&|\\|\\|"))) {
            keys.warning(
                    key,
                    "runs without a shell, so single quotes, pipes and redirections are plain arguments",
                    "use double quotes, or /bin/sh -c \"COMMAND\"");
        }
        return Optional.of(new Command(key.substring(EXEC.length()), arguments));
    }

    /** Splits at blanks, with double quotes and backslashes as in a Bourne shell. Returns empty if the text is incomplete. */
    private static Optional<List<String>> split(String text) {
        var arguments = new ArrayList<String>();
        var argument = new StringBuilder();
        boolean begun = false;
        boolean quoted = false;
        boolean escaped = false;
        for (char c : text.toCharArray()) {
            if (escaped) {
                argument.append(quoted && "\"\\$`".indexOf(c) < 0 ? "\\" : "").append(c);
                escaped = false;
            } else if (!quoted && (c == ' ' || c == '\t')) {
                if (begun) {
                    arguments.add(argument.toString());
                }
                argument.setLength(0);
                begun = false;
            } else {
                begun = true;
                switch (c) {
                    case '\\' -> escaped = true;
                    case '"' -> quoted = !quoted;
                    default -> argument.append(c);
                }
            }
        }
        if (begun) {
            arguments.add(argument.toString());
        }
        return quoted || escaped ? Optional.empty() : Optional.of(arguments);
    }
}
