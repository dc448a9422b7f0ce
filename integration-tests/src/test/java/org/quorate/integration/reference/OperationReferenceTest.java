package org.quorate.integration.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the tables of commands and routes from the indexes in the distribution. */
class OperationReferenceTest {
    private static final Path SUBJECTS =
            Path.of("../distribution/cli/src/main/resources/org/quorate/cli/tree/subjects.txt");
    private static final Pattern NOUN = Pattern.compile("(?m)^  (\\S+) +(.+)$");

    /** A line of {@code commands.tsv}. */
    private record Command(String name, String operation, String aliasOf, String operands) {
        private static final int FIRST_ARGUMENT = 5;
        private static final int ARGUMENT_FIELDS = 5;

        static Command of(String[] fields) {
            var operands = new StringBuilder();
            for (int i = FIRST_ARGUMENT; i < fields.length && fields[i].startsWith("operand"); i += ARGUMENT_FIELDS) {
                var label = fields[i + 2] + (fields[i].contains("repeated") ? "..." : "");
                operands.append(fields[i].contains("required") ? " " + label : " [" + label + "]");
            }
            return new Command(fields[0], fields[1], fields[2], operands.toString());
        }
    }

    /** A route in {@code operations.tsv}. */
    private record Route(String method, String path, String privilege, String summary, String command) {
        static Route of(String[] fields, List<Command> commands) {
            var request = fields[1].split(" ", 2);
            var privilege = fields[6]
                    .replace("any authenticated user", "user")
                    .replace("anyone, without authentication", "none");
            var command = commands.stream()
                    .filter(other -> other.operation.equals(fields[5]) && other.aliasOf.isEmpty())
                    .map(other -> "`" + other.name + "`")
                    .collect(Collectors.joining(", "));
            return new Route(request[0], request[1], privilege, fields[7], command);
        }

        /** Returns the route as it would be for both types of guests. */
        Route forGuests() {
            return new Route(
                    method,
                    path.replaceFirst("/(qemu|lxc)\\b", "/qemu|lxc"),
                    privilege,
                    summary.replaceAll("\\b(virtual machine|container|VM)(?=s?\\b)", "guest"),
                    command.replaceAll("\\b(vm|ct) ", "vm|ct "));
        }

        String row() {
            return GeneratedFile.row(method, "`" + path + "`", privilege, summary, command);
        }
    }

    private static Stream<String[]> read(String index) throws IOException {
        return Files.readAllLines(GeneratedFile.DISTRIBUTION.resolve("lib/" + index)).stream()
                .map(line -> line.split("\t", -1));
    }

    @Test
    void theCommandsAreCurrent() throws IOException {
        var commands = read("commands.tsv").map(Command::of).toList();
        var rows = new HashMap<String, String>();
        for (var subject : NOUN.matcher(Files.readString(SUBJECTS)).results().toList()) {
            var noun = subject.group(1);
            var prefix = noun + " ";
            var verbs = commands.stream()
                    .filter(command -> command.name.startsWith(prefix)
                            && !command.aliasOf.startsWith(prefix)
                            && !command.name.equals(prefix + "attach"))
                    .map(command -> command.name.substring(prefix.length()) + command.operands)
                    .distinct()
                    .toList();
            assertThat(verbs)
                    .as("commands of %s, which subjects.txt lists", noun)
                    .isNotEmpty();
            rows.merge(
                    Files.exists(GeneratedFile.DISTRIBUTION.resolve("bin/" + noun)) ? "programs" : "nouns",
                    GeneratedFile.row("`" + noun + "`", subject.group(2), GeneratedFile.code(verbs)),
                    String::concat);
        }
        GeneratedFile.of("docs/reference/commands.md")
                .assertBlocks(block -> "| Command | Purpose | Verbs |\n|---|---|---|\n" + rows.get(block));
    }

    @Test
    void theRoutesAreCurrent() throws IOException {
        var commands = read("commands.tsv").map(Command::of).toList();
        var twins = read("operations.tsv")
                .filter(fields -> fields[0].equals("route"))
                .map(fields -> Route.of(fields, commands))
                .filter(route -> !route.summary.startsWith("List the paths below"))
                .collect(Collectors.groupingBy(Route::forGuests));
        var rows = new TreeMap<String, String>();
        twins.forEach((common, routes) -> {
            var route = routes.size() > 1 ? common : routes.getFirst();
            rows.put(
                    common.path + " " + List.of("GET", "POST", "PUT", "DELETE").indexOf(route.method) + route.path,
                    route.row());
        });
        GeneratedFile.of("docs/reference/rest.md")
                .assertTables(List.of("Method", "Path", "Privilege", "Summary", "Command"), rows);
    }
}
