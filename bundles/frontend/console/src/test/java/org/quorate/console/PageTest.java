package org.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The scripts of the page: their logic by node's own test runner, and what must not stand in them. */
class PageTest {
    private static final Path TESTS = Path.of("src/test/js");
    private static final Path PAGE = Path.of("src/main/resources/page");

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    @Test
    @Timeout(60)
    @Tag("system")
    void logic() throws Exception {
        boolean installed = isInstalled("node");
        if (!installed) {
            System.err.println("SKIPPED: the tests of the console's scripts need the package nodejs");
        }
        assumeTrue(installed, "the package nodejs is not installed");
        var command = new ArrayList<>(List.of("node", "--test"));
        files(TESTS).forEach(file -> command.add(file.toString()));
        var node = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(node.getInputStream().readAllBytes());
        assertThat(node.waitFor()).as(output).isZero();
    }

    /** What the API says is text: a service may have any name. */
    @Test
    void noTextBecomesHtmlAndNothingComesFromElsewhere() throws IOException {
        for (var file : files(PAGE)) {
            assertThat(Files.readString(file).replace("http://www.w3.org/2000/svg", ""))
                    .as(file.toString())
                    .doesNotContain("innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "://", " style=");
        }
    }
}
