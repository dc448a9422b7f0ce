package org.quorate.integration.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A page of the manual, whose indented code blocks a test runs. */
final class GuidePage {
    private static final Pattern BLOCK = Pattern.compile("(?m)^ {4}.*\n(?:\n? {4}.*\n)*");

    private final String text;

    GuidePage(String name) throws IOException {
        text = Files.readString(Path.of("../docs/guide", name));
    }

    /** Returns the code blocks of a section. The count makes a test fail when the page gains a block that it does not run. */
    List<String> blocks(String heading, int count) {
        assertThat(text).contains("\n## " + heading + "\n");
        var section = text.split(Pattern.quote("\n## " + heading + "\n"), 2)[1].split("\n## ", 2)[0];
        var blocks = BLOCK.matcher(section)
                .results()
                .map(block -> block.group().replaceAll("(?m)^ {4}", ""))
                .toList();
        assertThat(blocks).as("code blocks of '%s'", heading).hasSize(count);
        return blocks;
    }
}
