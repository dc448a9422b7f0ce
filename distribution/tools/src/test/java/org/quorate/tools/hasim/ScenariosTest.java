package org.quorate.tools.hasim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scenarios in {@code scenarios.txt}. The property {@value #CASES} adds a directory of Proxmox VE's regression cases, except
 * those in its {@code internal.tsv}.
 */
@Tag("slow")
class ScenariosTest {
    private static final String CASES = "quorate.ha.cases";

    @TestFactory
    Stream<DynamicTest> endAsExpected(@TempDir Path temporary) throws IOException {
        var own = OwnScenario.all().stream()
                .map(scenario -> dynamicTest(scenario.name(), () -> {
                    var report = Simulation.run(ScenarioFiles.read(scenario.write(temporary), List.of()));
                    assertThat(OwnScenario.placement(report)).as(report::text).isEqualTo(scenario.expected());
                    assertThat(report.text()).contains(scenario.shown());
                    assertThat(report.warnings()).noneMatch(warning -> warning.contains("still changing"));
                }));
        var directory = System.getProperty(CASES, "");
        return directory.isEmpty() ? own : Stream.concat(own, external(Path.of(directory)));
    }

    private static Stream<DynamicTest> external(Path directory) throws IOException {
        var internal = Files.readAllLines(directory.resolve("internal.tsv")).stream()
                .map(line -> line.split("\t", 2)[0])
                .collect(Collectors.toSet());
        List<Path> cases;
        try (var entries = Files.list(directory)) {
            cases = entries.filter(Files::isDirectory)
                    .filter(entry -> !internal.contains(entry.getFileName().toString()))
                    .sorted()
                    .toList();
        }
        assertThat(cases).as("cases in %s", directory).isNotEmpty();
        return cases.stream()
                .map(scenario -> dynamicTest(scenario.getFileName().toString(), () -> {
                    var report = Simulation.run(ScenarioFiles.read(scenario, List.of()));
                    assertThat(JsonPart.parse("result", report.json()).value())
                            .as(() -> scenario + "\n" + report.text())
                            .isEqualTo(new ScenarioFiles(scenario)
                                    .json("expect.json")
                                    .value());
                }));
    }
}
