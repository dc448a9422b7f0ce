package org.quorate.integration.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles the Java blocks in docs/plugins that start with {@code package}. The blocks of one page may use each other. */
@Tag("slow")
class DocumentedExamplesTest {
    private static final Path DOCS = Path.of("../docs/plugins");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```java *\\n(\\s*package .*?)^ *```");
    private static final Pattern TABLE_LINK = Pattern.compile("(?m)\\]\\(([\\w-]+\\.md)\\) \\|$");

    @AutoClose
    private static final StandardJavaFileManager FILES =
            ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, UTF_8);

    @TempDir
    Path classes;

    static List<String> pagesWithExamples() throws IOException {
        try (var files = Files.list(DOCS)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(page ->
                            page.endsWith(".md") && !examples(page, read(page)).isEmpty())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pagesWithExamples")
    void theExamplesCompile(String page) {
        assertThat(errors(page, read(page))).isEmpty();
    }

    @Test
    void everyExtensionPointHasAnExample() throws IOException {
        var pages = TABLE_LINK
                .matcher(read("README.md"))
                .results()
                .map(link -> link.group(1))
                .toList();
        assertThat(pages).as("the pages in the table of extension points").isNotEmpty();
        assertThat(pagesWithExamples())
                .as("the pages with a Java block that starts with 'package'")
                .containsAll(pages);
    }

    @Test
    void anErrorIsReportedWithItsLineOnThePage() {
        var text = "# Title\n\n```java\npackage com.example;\n\nclass Broken implements Missing {}\n```\n";
        assertThat(errors("page.md", text)).contains("page.md:6", "Missing");
    }

    private String errors(String page, String text) {
        var messages = new StringWriter();
        var options = List.of("-proc:none", "-Xlint:deprecation,removal", "-Werror", "-d", classes.toString());
        boolean compiled = ToolProvider.getSystemJavaCompiler()
                .getTask(messages, FILES, null, options, null, examples(page, text))
                .call();
        return compiled ? "" : "compilation failed:\n" + messages;
    }

    /** Pads each block with empty lines, so that the compiler reports the line numbers of the page. */
    private static List<Example> examples(String page, String text) {
        return BLOCK.matcher(text)
                .results()
                .map(block ->
                        new Example(page, text.substring(0, block.start(1)).replaceAll("[^\n]", "") + block.group(1)))
                .toList();
    }

    private static String read(String page) {
        try {
            return Files.readString(DOCS.resolve(page));
        } catch (IOException e) {
            throw new AssertionError("cannot read " + page, e);
        }
    }

    private static final class Example extends SimpleJavaFileObject {
        private final String source;

        Example(String page, String source) {
            super(URI.create("docs:///" + page), JavaFileObject.Kind.SOURCE);
            this.source = source;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
        }

        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return !simpleName.endsWith("-info");
        }
    }
}
