package org.quorate.integration.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A committed file that is generated as a whole, or in blocks between {@code <!-- generated: NAME -->} and {@code <!-- end -->}.
 *
 * @param rewrite whether a stale file is replaced; otherwise it fails the test
 */
record GeneratedFile(Path path, boolean rewrite) {
    static final Path DISTRIBUTION = Path.of("../distribution/target/quorate");

    private static final Pattern BLOCK = Pattern.compile("(?s)(<!-- generated: (.+?) -->\n).*?(<!-- end -->)");

    /** Returns a file by its path in the repository. */
    static GeneratedFile of(String path) {
        return new GeneratedFile(Path.of("..", path), Boolean.getBoolean("quorate.regenerate"));
    }

    void assertContent(String expected) throws IOException {
        if (rewrite) {
            Files.writeString(path, expected);
        }
        assertThat(path)
                .as("%s is stale; run cnf/regenerate", path)
                .usingCharset(UTF_8)
                .hasContent(expected);
    }

    /** Checks each block against the text that {@code content} returns for its name. */
    void assertBlocks(UnaryOperator<String> content) throws IOException {
        var text = Files.readString(path);
        assertThat(text).as("markers in %s", path).containsPattern(BLOCK);
        assertContent(BLOCK.matcher(text)
                .replaceAll(block -> Matcher.quoteReplacement(
                        block.group(1) + "\n" + content.apply(block.group(2)).strip() + "\n\n" + block.group(3))));
    }

    /** Checks a table in each block. A block's name lists prefixes; rows belong to the block with the longest prefix of their key. */
    void assertTables(List<String> columns, SortedMap<String, String> rows) throws IOException {
        var blocks = new HashMap<String, String>();
        BLOCK.matcher(Files.readString(path))
                .results()
                .map(block -> block.group(2))
                .forEach(name -> Stream.of(name.split(" ")).forEach(prefix -> blocks.put(prefix, name)));
        var tables = new HashMap<String, String>();
        rows.forEach((key, text) -> {
            var block = blocks.entrySet().stream()
                    .filter(entry -> key.startsWith(entry.getKey()))
                    .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                    .orElseThrow(
                            () -> new AssertionError(path + " has no table for " + key + "; add a prefix to a marker"));
            tables.merge(block.getValue(), text, String::concat);
        });
        var header = row(columns.toArray(String[]::new)) + "|---".repeat(columns.size()) + "|\n";
        assertBlocks(name -> {
            assertThat(tables).as("tables with rows in %s", path).containsKey(name);
            return header + tables.get(name);
        });
    }

    /** Formats one line of a Markdown table. */
    static String row(String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.isEmpty() ? " " : " " + cell.replace("|", "\\|") + " ")
                .collect(joining("|", "|", "|\n"));
    }

    /** Formats names as code, separated by commas. */
    static String code(List<String> names) {
        return names.stream().map(name -> "`" + name + "`").collect(joining(", "));
    }
}
