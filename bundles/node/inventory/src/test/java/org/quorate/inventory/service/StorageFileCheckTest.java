package org.quorate.inventory.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.spi.files.FileProblem;

class StorageFileCheckTest {
    private final StorageFileCheck check = new StorageFileCheck(List.of(
            Map.of("quorate.storage.type", "old"),
            Map.of(
                    "quorate.storage.type",
                    "san",
                    "quorate.storage.required",
                    List.of("port:integer", "pin"),
                    "quorate.storage.secrets",
                    "pin",
                    "quorate.storage.content",
                    "iso",
                    "quorate.storage.shared",
                    true)));

    private List<FileProblem> problems(String text) {
        return check.check("storage.cfg", text.getBytes(UTF_8));
    }

    @Test
    void acceptsTheTypesOfPlugins() {
        assertThat(problems("old: aged\n\tany thing\n\nsan: big\n\tport 1\n\tshared 1\n\tcontent iso\n"))
                .isEmpty();
    }

    @Test
    void appliesTheDeclaration() {
        assertThat(problems("san: big\n\tport x\n\tpin hidden\n\nnas: gone\n").toString())
                .contains(
                        "add 'shared 1'",
                        "add 'content iso'",
                        "port must be an integer",
                        "pin is secret",
                        "unknown type 'nas'")
                .doesNotContain("hidden");
    }
}
