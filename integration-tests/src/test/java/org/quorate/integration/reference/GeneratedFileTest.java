package org.quorate.integration.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedFileTest {
    private static final String PAGE =
            "Prose\n<!-- generated: a -->\n%s<!-- end -->\nMore\n<!-- generated: ab c -->\n%s<!-- end -->\n";
    private static final List<String> COLUMNS = List.of("Name");

    private final SortedMap<String, String> rows = new TreeMap<>(Map.of("aa", "| $1 |\n", "abc", "| 2 |\n"));

    @TempDir
    Path directory;

    @Test
    void aStalePageFailsUntilItIsRewritten() throws IOException {
        var page = Files.writeString(directory.resolve("page.md"), PAGE.formatted("old\n", ""));
        assertThatThrownBy(() -> new GeneratedFile(page, false).assertTables(COLUMNS, rows))
                .hasMessageContaining("run cnf/regenerate");

        new GeneratedFile(page, true).assertTables(COLUMNS, rows);
        assertThat(page).hasContent(PAGE.formatted("\n| Name |\n|---|\n| $1 |\n\n", "\n| Name |\n|---|\n| 2 |\n\n"));
        new GeneratedFile(page, false).assertTables(COLUMNS, rows);
    }

    @Test
    void aRowWithoutATableFails() throws IOException {
        var page = Files.writeString(directory.resolve("page.md"), PAGE.formatted("", ""));
        rows.put("z", "| 3 |\n");
        assertThatThrownBy(() -> new GeneratedFile(page, true).assertTables(COLUMNS, rows))
                .hasMessageContaining("no table for z");
    }
}
