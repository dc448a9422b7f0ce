package org.quorate.history.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineDiffTest {
    private static final Pattern HUNK = Pattern.compile("@@ -(\\d+)(?:,(\\d+))? \\+(\\d+)(?:,(\\d+))? @@");

    private static List<String> diff(String before, String after) {
        return LineDiff.of(before.getBytes(UTF_8), after.getBytes(UTF_8));
    }

    @Test
    void changesFarFromEachOtherAreHunksOfTheirOwnWithThreeLinesAround() {
        assertThat(diff("1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n", "1\nx\n3\n4\n5\n6\n7\n8\n9\n10\n12\n"))
                .containsExactly(
                        "@@ -1,5 +1,5 @@",
                        " 1",
                        "-2",
                        "+x",
                        " 3",
                        " 4",
                        " 5", //
                        "@@ -8,5 +8,4 @@",
                        " 8",
                        " 9",
                        " 10",
                        "-11",
                        " 12");
    }

    @Test
    void aMissingNewlineAtTheEndIsToldAndBytesThatAreNoTextAreNotShown() {
        assertThat(diff("a\n", "a")).containsExactly("@@ -1 +1 @@", "-a", "+a\n\\ No newline at end of file");
        assertThat(diff("", "a\n")).containsExactly("@@ -0,0 +1 @@", "+a");
        assertThat(diff("a\n", "a\n")).isEmpty();
        assertThat(diff("a\n", "\0")).isEmpty();
        assertThat(LineDiff.of(new byte[] {(byte) 0xC3}, new byte[0])).isEmpty();
    }

    /** Few lines, so that many are alike; or many, so that the shortest way is given up. */
    @ParameterizedTest
    @ValueSource(ints = {3, 10, 1_000_000})
    void whoeverAppliesTheHunksGetsTheOtherText(int words) {
        var random = new Random(words);
        for (int i = 0; i < 300; i++) {
            int most = i % 50 == 0 ? 1500 : 12;
            var before = lines(random, words, most);
            var after = lines(random, words, most);
            var hunks = diff(String.join("", before), String.join("", after));
            assertThat(apply(before, hunks)).as("%s %s", before, after).isEqualTo(after);
        }
    }

    private static List<String> lines(Random random, int words, int most) {
        return random.ints(random.nextInt(most), 0, words)
                .mapToObj(word -> word + "\n")
                .toList();
    }

    private static List<String> apply(List<String> before, List<String> hunks) {
        var after = new ArrayList<String>();
        int at = 0;
        for (var line : hunks) {
            var hunk = HUNK.matcher(line);
            if (hunk.matches()) {
                int from = Integer.parseInt(hunk.group(1)) - ("0".equals(hunk.group(2)) ? 0 : 1);
                after.addAll(before.subList(at, from));
                at = from;
                assertThat(Integer.parseInt(hunk.group(3)) - ("0".equals(hunk.group(4)) ? 0 : 1))
                        .isEqualTo(after.size());
                continue;
            }
            if (!line.startsWith("+")) {
                assertThat(before.get(at++)).isEqualTo(line.substring(1) + "\n");
            }
            if (!line.startsWith("-")) {
                after.add(line.substring(1) + "\n");
            }
        }
        after.addAll(before.subList(at, before.size()));
        return after;
    }
}
