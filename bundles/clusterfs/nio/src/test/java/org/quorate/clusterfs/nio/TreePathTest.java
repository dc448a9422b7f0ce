package org.quorate.clusterfs.nio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.plugin.kit.MemoryTree;

/** Paths are what the JDK's are on Linux. */
class TreePathTest {
    private static final List<String> TEXTS = List.of(
            "",
            "/",
            "//",
            ".",
            "..",
            "/..",
            "a",
            "/a",
            "a/",
            "a//b",
            "a/b",
            "/a/b",
            "/a/b/c",
            "a/./b",
            "a/../b",
            "../a",
            "../../a",
            "b/c",
            "c",
            "/a/../../b",
            "a b",
            "ä/ö");

    private final FileSystem files = new TreeFileSystem(new MemoryTree(), new TreeEvents());

    private static String told(Supplier<?> question) {
        try {
            return String.valueOf(question.get());
        } catch (IllegalArgumentException refused) {
            return "IllegalArgumentException";
        }
    }

    private static Map<String, String> facts(FileSystem files, String text, String other) {
        var path = files.getPath(text);
        var second = files.getPath(other);
        var facts = new LinkedHashMap<String, String>();
        facts.put("text", told(() -> path));
        facts.put("absolute", told(path::isAbsolute));
        facts.put("root", told(path::getRoot));
        facts.put("parent", told(path::getParent));
        facts.put("name", told(path::getFileName));
        facts.put("names", told(() -> names(path)));
        facts.put("subpath", told(() -> path.subpath(1, 2)));
        facts.put("normal", told(path::normalize));
        facts.put("resolve", told(() -> path.resolve(second)));
        facts.put("sibling", told(() -> path.resolveSibling(second)));
        facts.put("relative", told(() -> path.relativize(second)));
        facts.put("starts", told(() -> path.startsWith(second)));
        facts.put("ends", told(() -> path.endsWith(second)));
        facts.put("equal", told(() -> path.equals(second)));
        facts.put("order", told(() -> Integer.signum(path.compareTo(second))));
        return facts;
    }

    private static List<String> names(Path path) {
        return IntStream.range(0, path.getNameCount())
                .mapToObj(index -> path.getName(index).toString())
                .toList();
    }

    @Test
    void theyAreWhatTheJdkMakesOfThemOnLinux() {
        for (var text : TEXTS) {
            for (var other : TEXTS) {
                assertThat(facts(files, text, other))
                        .as("'%s' and '%s'", text, other)
                        .isEqualTo(facts(FileSystems.getDefault(), text, other));
            }
        }
    }

    @Test
    void anAddressLeadsBackToThePath() {
        var path = files.getPath("a b", "ü?#");
        assertThat(path.toUri()).hasToString("quorate:/a%20b/ü%3F%23");
        assertThat(files.provider().getPath(path.toUri())).isEqualTo(path.toAbsolutePath());
    }

    @Test
    void whatIsNoPathOfTheTreeIsRefused() {
        assertThatThrownBy(() -> files.getPath("a\0b")).isInstanceOf(InvalidPathException.class);
        assertThatThrownBy(() -> files.getPath("a").resolve(Path.of("b")))
                .isInstanceOf(ProviderMismatchException.class);
    }
}
