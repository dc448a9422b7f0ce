package org.quorate.integration.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.quorate.integration.nodes.Program;

/** A command that a message recommends can be pasted into bash: it is spelled {@code quorate NOUN VERB}, and it exists. */
class MessageSpellingTest {
    private static final Path ROOT = Path.of("..");

    /** The comments and literals of a Java source. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)//[^\\n]*+|/\\*.*?\\*/|'(?:\\\\.|[^'\\\\])++'|\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\])*+\"");

    private static final Pattern CODE_ELEMENT = Pattern.compile("<code>[^<]*</code>");

    /** A literal that begins with a full name is a statement that the code runs. One with a bar before it is a regular expression. */
    private static final Pattern FULL_NAME = Pattern.compile("(?<=[ '>]|\\\\n)([a-z][a-z-]*):([a-z][a-z-]*)(?![\\w:])");

    /** Elsewhere, quorate is an adjective. */
    private static final Pattern RECOMMENDATION =
            Pattern.compile("(?:'|<code>|\\b(?:[Rr]un|see|try):? )quorate ([a-z][a-z-]*)((?: [a-z][a-z-]*)*)");

    private static final Pattern DECLARATION = Pattern.compile("@Command\\((?:value = )?\"([a-z -]+)[\"{]");

    private static Set<String> commands;
    private static Set<String> programs;

    @BeforeAll
    static void readCatalog() throws Exception {
        commands = Files.readAllLines(ROOT.resolve("distribution/target/quorate/lib/commands.tsv")).stream()
                .map(line -> line.substring(0, line.indexOf('\t')))
                .collect(Collectors.toCollection(HashSet::new));
        commands.addAll(List.of("plugin new", "plugin index", "vm terminal", "ct console", "ct enter", "ct exec"));
        for (var file : sources()) {
            if (file.startsWith(ROOT.resolve("bundles/products"))) { // the catalog has only the built-in commands
                DECLARATION
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(declared -> commands.add(declared.group(1).strip()));
            }
        }
        programs =
                Set.copyOf(List.of(Program.ofDistribution().run("help").output().split("[\\s,]+", -1)));
    }

    @Test
    void everyMessageRecommendsCommandsThatCanBePasted() throws IOException {
        var problems = new ArrayList<String>();
        int literals = 0;
        for (var file : sources()) {
            var pattern = file.toString().endsWith(".java") ? TOKEN : CODE_ELEMENT;
            for (var token : pattern.matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .toList()) {
                if (token.startsWith("\"") || token.startsWith("<")) {
                    literals++;
                    problems(token).forEach(problem -> problems.add(ROOT.relativize(file) + ": " + problem));
                }
            }
        }
        assertThat(literals).as("literals in the sources").isGreaterThan(10_000);
        assertThat(problems).isEmpty();
    }

    @Test
    void theCheckFindsBothMistakes() {
        assertThat(List.of(
                        "\"see fence:ack\"",
                        "\"run 'ha:set \"",
                        "\"run 'quorate fence akc'\"",
                        "\"see 'quorate ha group lsit'\"",
                        "\"'quorate fense'\""))
                .allMatch(literal -> problems(literal).size() == 1);
        assertThat(List.of(
                        "\"fence:ack \"",
                        "\"run 'quorate fence ack n2'\"",
                        "\"a quorate node runs vm:100\"",
                        "\"see 'quorate doctor'\""))
                .allMatch(literal -> problems(literal).isEmpty());
    }

    private static List<String> problems(String literal) {
        var fullNames = FULL_NAME
                .matcher(literal)
                .results()
                .filter(name -> startsCommand(name.group(1) + " " + name.group(2)))
                .map(name -> "write 'quorate " + name.group(1) + " " + name.group(2) + "' for " + name.group());
        var unknown = RECOMMENDATION
                .matcher(literal)
                .results()
                .filter(found -> !exists(found.group(1), found.group(2)))
                .map(found -> "there is no command " + found.group(1) + found.group(2));
        return Stream.concat(fullNames, unknown).toList();
    }

    /** The words may end before the command does, or continue with operands and prose. */
    private static boolean exists(String noun, String rest) {
        var words = noun + rest;
        return startsCommand(noun)
                ? startsCommand(words) || commands.stream().anyMatch(command -> words.startsWith(command + " "))
                : programs.contains(noun);
    }

    private static boolean startsCommand(String words) {
        return commands.stream().anyMatch(command -> (command + " ").startsWith(words + " "));
    }

    private static List<Path> sources() throws IOException {
        var sources = new ArrayList<Path>();
        for (var top : List.of("bundles", "distribution")) {
            Files.walkFileTree(ROOT.resolve(top), new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    return Stream.of("target", "node_modules", "src/test").anyMatch(directory::endsWith)
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (file.toString().matches(".*\\.(java|tsx)")) {
                        sources.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        }
        return sources;
    }
}
