package org.quorate.clusterfs.nio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.plugin.kit.MemoryTree;

/** Patterns match what the JDK's match on Linux. */
class GlobTest {
    private static final List<String> PATHS = List.of(
            "a",
            "b",
            "ab",
            "a.conf",
            "100.conf",
            ".conf",
            "a/b",
            "a/b.conf",
            "a/b/c.conf",
            "a-b",
            "-",
            "!",
            "a,b",
            "a+b",
            "a{b}",
            "a[b]",
            "a*b",
            "a\\b",
            "^",
            "&&",
            "ü",
            "𝄞",
            "a𝄞b",
            "/a",
            "/a/b.conf",
            "");

    private final FileSystem files = new TreeFileSystem(new MemoryTree(), new TreeEvents());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "**",
                "?",
                "??",
                "*.conf",
                "**.conf",
                "*/*.conf",
                "**/*.conf",
                "[ab]",
                "[a-c]",
                "[!a]*",
                "[-a]",
                "[a-]",
                "{a,b}",
                "{a,*.conf}",
                "a{b,c}",
                "a,b",
                "a+b",
                "a\\{b\\}",
                "a\\[b\\]",
                "a\\*b",
                "a\\\\b",
                "[*]",
                "a[?*]b",
                "[\\^]",
                "[&][&]",
                "[0-9][0-9]*.conf",
                "",
                "/*",
                "/**"
            })
    void theyMatchWhatTheJdkMatchesOnLinux(String glob) {
        var ours = files.getPathMatcher("glob:" + glob);
        var theirs = FileSystems.getDefault().getPathMatcher("glob:" + glob);
        for (var path : PATHS) {
            assertThat(ours.matches(files.getPath(path)))
                    .as("%s and '%s'", glob, path)
                    .isEqualTo(theirs.matches(FileSystems.getDefault().getPath(path)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "[a", "[]", "a[/]b", "{", "{a", "{a,{b}}", "\\"})
    void whatMakesNoSenseIsRefused(String glob) {
        assertThatThrownBy(() -> files.getPathMatcher("glob:" + glob)).isInstanceOf(PatternSyntaxException.class);
    }

    @Test
    void regularExpressionsAreTheOtherSyntax() {
        assertThat(files.getPathMatcher("regex:a+").matches(files.getPath("aaa")))
                .isTrue();
        assertThatThrownBy(() -> files.getPathMatcher("sql:a%")).hasMessageContaining("glob or regex");
        assertThatThrownBy(() -> files.getPathMatcher("a*")).hasMessageContaining("must begin with");
    }
}
