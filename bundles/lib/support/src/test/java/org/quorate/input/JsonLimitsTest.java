package org.quorate.input;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonLimitsTest {
    private static final String DEEP = "[".repeat(33);

    @Test
    void nestingIsLimitedButSiblingsAreNot() {
        assertThat(JsonLimits.violation("[".repeat(32) + "]".repeat(32))).isEmpty();
        assertThat(JsonLimits.violation("[" + "{},[],".repeat(1000) + "1]")).isEmpty();
        assertThat(JsonLimits.violation("\r\n\n" + DEEP))
                .contains("line 3: objects and arrays are nested more than 32 levels deep");
    }

    @Test
    void theLengthOfANumberIsLimited() {
        assertThat(JsonLimits.violation("[" + "9".repeat(100) + "," + "9".repeat(100) + "]"))
                .isEmpty();
        assertThat(JsonLimits.violation("[-1." + "0".repeat(96) + "e1]"))
                .contains("line 1: a number has more than 100 characters");
    }

    @Test
    void stringsAndCommentsDoNotCountAndHideNothingAfterThem() {
        var skipped = "\"\\\"" + DEEP + "9".repeat(200) + "\\\\\" /* \" " + DEEP + " */ // \"" + DEEP + "\n";
        assertThat(JsonLimits.violation(skipped)).isEmpty();
        assertThat(JsonLimits.violation(skipped + DEEP)).isPresent();
    }

    @Test
    void unterminatedTextIsLeftToTheParser() {
        for (var text : new String[] {"", "\"", "\"\\", "/*", "//", "/", "]]"}) {
            assertThat(JsonLimits.violation(text)).as(text).isEmpty();
        }
    }
}
