package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A scenario of {@code scenarios.txt}, whose first lines describe the notation. */
record OwnScenario(String name, List<String> lines) {
    static List<OwnScenario> all() throws IOException {
        var scenarios = new ArrayList<OwnScenario>();
        try (var in = Objects.requireNonNull(OwnScenario.class.getResourceAsStream("scenarios.txt"))) {
            for (var line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                if (line.startsWith("== ")) {
                    scenarios.add(new OwnScenario(line.substring(3), new ArrayList<>()));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    scenarios.getLast().lines().add(line);
                }
            }
        }
        return scenarios;
    }

    private Stream<String> values(String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key + " "))
                .map(line -> line.substring(key.length()).strip());
    }

    private List<String> words(String key) {
        return values(key).flatMap(line -> Arrays.stream(line.split(" +"))).toList();
    }

    List<String> expected() {
        return words("expect");
    }

    List<String> shown() {
        return Stream.concat(Stream.of("TIME"), values("shows")).toList();
    }

    static List<String> placement(HaSimReport report) {
        return report.services().entrySet().stream()
                .map(service -> service.getKey() + "@" + service.getValue().node()
                        + ("," + HaSimReport.state(service.getValue())).replace(",started", ""))
                .toList();
    }

    /** Writes the files of the scenario into a new directory. */
    Path write(Path parent) throws IOException {
        var directory = Files.createTempDirectory(parent, "scenario");
        var hardware = Json.createObjectBuilder();
        for (var node : words("nodes").isEmpty() ? List.of("n1", "n2", "n3") : words("nodes")) {
            var parts = node.split("=", -1);
            var amount = parts.length > 1 ? amount(parts[1], "max") : Json.createObjectBuilder();
            hardware.add(parts[0], amount.add("power", "on"));
        }
        var services = Json.createObjectBuilder();
        for (var service : words("services")) {
            var parts = service.split("[@,]", -1);
            var keys = Json.createObjectBuilder().add("node", parts[1]).add("state", "started");
            Arrays.stream(parts).skip(2).map(pair -> pair.split("=", -1)).forEach(pair -> keys.add(pair[0], pair[1]));
            services.add(parts[0], keys);
        }
        var steps = Json.createArrayBuilder().add(Json.createArrayBuilder());
        values("step").forEach(step -> steps.add(Json.createArrayBuilder(List.of(step.split("; ", -1)))));
        Files.writeString(directory.resolve("hardware_status"), hardware.build().toString());
        Files.writeString(directory.resolve("service_config"), services.build().toString());
        Files.writeString(directory.resolve("cmdlist"), steps.build().toString());
        Files.writeString(directory.resolve("static_service_stats"), amounts("sizes", "max"));
        Files.writeString(directory.resolve("dynamic_service_stats"), amounts("loads", ""));
        Files.writeString(directory.resolve("rules_config"), text("rule"));
        Files.writeString(directory.resolve("groups"), text("group"));
        Files.writeString(directory.resolve("datacenter.cfg"), text("option"));
        Files.writeString(directory.resolve("manager_status"), text("status"));
        return directory;
    }

    private String text(String key) {
        return values(key).map(line -> line.replace(" | ", "\n\t") + "\n\n").collect(Collectors.joining());
    }

    private String amounts(String key, String prefix) {
        var all = Json.createObjectBuilder();
        words(key).stream().map(word -> word.split("=", -1)).forEach(pair -> all.add(pair[0], amount(pair[1], prefix)));
        return all.build().toString();
    }

    private static JsonObjectBuilder amount(String text, String prefix) {
        var parts = text.split("/", -1);
        return Json.createObjectBuilder()
                .add(prefix + "cpu", Double.parseDouble(parts[0]))
                .add(prefix + "mem", Double.parseDouble(parts[1]) * Scenario.GIB);
    }
}
