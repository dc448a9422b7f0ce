package org.quorate.integration.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that each {@code quorate NOUN VERB} in the manual exists. */
class ManualCommandsTest {
    private static final Path SUBJECTS =
            Path.of("../distribution/cli/src/main/resources/org/quorate/cli/tree/subjects.txt");

    /** A command without a summary in {@code subjects.txt}, which has its own parser. */
    private static final Pattern LOCAL = Pattern.compile("(?m)^  (\\S+)$");

    private static final Pattern CODE = Pattern.compile("(?m)```(?s:.*?)```|^ {4}.*|`[^`]+`");
    private static final Pattern CALL =
            Pattern.compile("(?m)(?:^ *|[`(]|[$|;&] |\\./|bin/)quorate (?:help )?([a-z][a-z-]*(?: [a-z][a-z-]*)*)");

    /** The index lacks {@code plugin new} and {@code plugin index}, which need no node, and the commands of plugins. */
    private final Set<String> commands =
            new HashSet<>(Set.of("plugin new", "plugin index", "acme state", "motd set", "motd show", "notification"));

    @BeforeEach
    void readTheCommands() throws IOException {
        Files.readAllLines(GeneratedFile.DISTRIBUTION.resolve("lib/commands.tsv"))
                .forEach(line -> commands.add(line.substring(0, line.indexOf('\t'))));
        LOCAL.matcher(Files.readString(SUBJECTS)).results().forEach(local -> commands.add(local.group(1)));
    }

    @Test
    void theManualShowsOnlyCommandsThatExist() throws IOException {
        var problems = new ArrayList<String>();
        for (var root : List.of("README.md", "docs", "distribution/sdk/templates")) {
            try (var files = Files.walk(Path.of("..", root))) {
                for (var page :
                        files.filter(file -> file.toString().endsWith(".md")).toList()) {
                    unknown(Files.readString(page)).forEach(call -> problems.add(page + ": quorate " + call));
                }
            }
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void unknownNounsAndVerbsAreFound() {
        var page = """
                On a
                quorate node, run `quorate fence check n2`, `quorate fence` or `quorate fence
                checks`.

                    $ quorate fence device create ilo
                ```sh
                echo hello | quorate files put
                ```
                """;
        assertThat(unknown(page)).containsExactly("fence checks", "fence device create ilo", "files put");
    }

    private List<String> unknown(String page) {
        return CODE.matcher(page)
                .results()
                .map(code -> code.group().startsWith("```")
                        ? code.group()
                        : code.group().replaceAll("\n *", " "))
                .flatMap(code -> CALL.matcher(code).results())
                .map(call -> call.group(1))
                .filter(call -> commands.stream().noneMatch(name -> startsWith(call, name) || startsWith(name, call)))
                .toList();
    }

    private static boolean startsWith(String text, String words) {
        return (text + " ").startsWith(words + " ");
    }
}
