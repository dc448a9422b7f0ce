package org.quorate.integration.surface;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One line of a probe file: {@code VERB REQUEST [:: OPTION VALUE]...}.
 *
 * @param file the name of the probe file, which is also the name of its recording
 * @param since the first release that runs the line
 */
record Probe(String file, Version since, Verb verb, String request, Map<String, String> options) {
    static final String SHELL = "> ";
    static final String PROGRAM = "$ ";

    /** The options that distinguish probes with the same request. */
    private static final List<String> IDENTIFYING = List.of("on", "as", "input", "upload", "when");

    private static final Set<String> OPTIONS =
            Set.of("on", "as", "input", "upload", "when", "until", "save", "ignore", "value", "may", "because");

    enum Verb {
        /** Expects and records a success. */
        OK,
        /** Expects and records a refusal. */
        REFUSE,
        /** Prepares later probes; must succeed, and is not recorded. */
        SETUP,
        /** Starts a node in the background; its exit code is recorded when it is stopped. */
        START,
        /** Stops the node that the request names, unless it has exited already. */
        STOP,
        /** Records the commands, flags and routes of the node that the request names. */
        INVENTORY,
        /** States that the command or route in the request has no probe for a success. */
        NO_SUCCESS,
        /** States that the command or route in the request has no probe for a refusal. */
        NO_REFUSAL,
        /** States that {@code PROGRAM COMMAND} only runs the shell command {@code PROGRAM:COMMAND}, whose probes count for it. */
        FORWARDS
    }

    /** Reads all probe files of a directory, in the order of their names. */
    static List<Probe> readAll(Path directory) throws IOException {
        var probes = new ArrayList<Probe>();
        try (var files = Files.list(directory)) {
            for (var file : files.sorted().toList()) {
                probes.addAll(parse(file.getFileName().toString(), Files.readAllLines(file)));
            }
        }
        return probes;
    }

    static List<Probe> parse(String file, List<String> lines) {
        var probes = new ArrayList<Probe>();
        var keys = new HashSet<String>();
        var since = Version.parse("0.1.0");
        for (var line : lines) {
            if (line.startsWith("since ")) {
                since = Version.parse(line.substring("since ".length()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                var probe = parse(file, since, line);
                if (probe.isRecorded() && !keys.add(probe.key())) {
                    throw new IllegalArgumentException(file + ": repeated probe; add ':: when TEXT' to " + line);
                }
                probes.add(probe);
            }
        }
        return probes;
    }

    private static Probe parse(String file, Version since, String line) {
        var parts = List.of(line.split(" :: "));
        var head = parts.getFirst().split(" +", 2);
        var options = new LinkedHashMap<String, String>();
        for (var part : parts.subList(1, parts.size())) {
            var option = part.split(" ", 2);
            if (option.length < 2 || !OPTIONS.contains(option[0]) || options.containsKey(option[0])) {
                throw new IllegalArgumentException(file + ": invalid option '" + part + "' in " + line);
            }
            options.put(option[0], option[1]);
        }
        var verb = Verb.valueOf(head[0].toUpperCase(Locale.ROOT).replace('-', '_'));
        var probe = new Probe(file, since, verb, head[1], options);
        if (probe.isDeclaration() && !options.containsKey("because")) {
            throw new IllegalArgumentException(file + ": add ':: because REASON' to " + line);
        }
        return probe;
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    String node() {
        return option("on").orElse("n1");
    }

    boolean isRecorded() {
        return verb == Verb.OK || verb == Verb.REFUSE || verb == Verb.START;
    }

    boolean isDeclaration() {
        return verb == Verb.NO_SUCCESS || verb == Verb.NO_REFUSAL || verb == Verb.FORWARDS;
    }

    /** Returns the text that identifies the probe in a recording. */
    String key() {
        var key = new StringBuilder(request);
        IDENTIFYING.forEach(name -> option(name).ifPresent(value -> key.append(" :: " + name + " " + value)));
        return key.toString();
    }
}
