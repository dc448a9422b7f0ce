package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SectionFileTest {
    private static final String FILE = """
            # the shop
            ocf: web
            \tagent heartbeat:apache
              port 80
            \t# a port that is free

            ocf: db
            \tagent heartbeat:pgsql
            """;

    private static SectionFile ha(String text) {
        return SectionFile.parse("ha/resources.cfg", SectionSyntax.HA, text);
    }

    private static SectionFile storage(String text) {
        return SectionFile.parse("storage.cfg", SectionSyntax.STANDARD, text);
    }

    private static String text(SectionFile file) {
        return new String(file.bytes(), UTF_8);
    }

    @Test
    void bomCrlfAndTabsDoNotChangeTheMeaning() {
        var file = ha(
                "\uFEFF" + FILE.replace(" web", "\tweb").replace(" 80", "\t80 ").replace("\n", "\t\r\n"));
        assertThat(file.sections()).hasSize(2).isEqualTo(ha(FILE).sections());
        assertThat(file.problems()).isEmpty();
    }

    @Test
    void onlyInvalidLinesAreLost() {
        var file = storage("dir: a\n\tpath /a\nstray\n\tpath /b\n\tshared\n\n\tdisable\nnfs: b\n\tx 1\n\ndir: b\n");
        assertThat(file.sections()).extracting(Section::id).containsExactly("dir:a", "dir:b");
        assertThat(file.sections().getFirst().properties()).isEqualTo(Map.of("path", "/a", "shared", ""));
        assertThat(file.problems()).extracting(FormatProblem::line).containsExactly(3, 4, 7, 11);
        assertThat(file.problems().get(1)).hasToString("storage.cfg: line 4: duplicate key path");
    }

    @Test
    void haSectionsContinueAfterAnEmptyLineAndMayShareAName() {
        var file = ha("vm: 1\n\n\tstate stopped\nct: 1\n");
        assertThat(file.problems()).isEmpty();
        assertThat(file.find("vm:1").orElseThrow().properties()).containsEntry("state", "stopped");
        assertThat(text(file.without("vm:1"))).isEqualTo("ct: 1\n");
    }

    @Test
    void nodesAndDisableLimitASection() {
        var sections = storage("dir: a\n\tnodes n1;n2, n3\n\ndir: b\n\tdisable\n\ndir: c\n")
                .sections();
        assertThat(sections).extracting(section -> section.isOn("n3")).containsExactly(true, false, true);
        assertThat(sections).extracting(section -> section.isOn("n4")).containsExactly(false, false, true);
    }

    @Test
    void anEditChangesOnlyItsKeys() throws FormatException {
        var values = new LinkedHashMap<String, String>();
        values.put("port", "81");
        values.put("agent", "");
        values.put("state", "stopped");
        assertThat(text(ha(FILE).with("ocf:web", values)))
                .isEqualTo("# the shop\nocf: web\n\tport 81\n\t# a port that is free\n\tstate stopped\n\n"
                        + "ocf: db\n\tagent heartbeat:pgsql\n");
    }

    @Test
    void anEditKeepsBomLineEndingsAndInvalidUtf8() throws FormatException {
        var before = "\u00ef\u00bb\u00bfvm: 1\r\n# caf\u00e9\n   a   1  \r\n\tb 1\r\n\tc 1";
        var file = SectionFile.parse("f", SectionSyntax.HA, before.getBytes(ISO_8859_1))
                .with("vm:1", Map.of("a", "1", "b", "2", "d", "3"));
        assertThat(new String(file.bytes(), ISO_8859_1)).isEqualTo(before.replace("b 1", "b 2") + "\r\n\td 3\r\n");
    }

    @Test
    void aNewSectionIsAppended() throws FormatException {
        assertThat(text(ha(FILE).with("vm:100", Map.of("state", "started"))))
                .isEqualTo(FILE + "\nvm: 100\n\tstate started\n");
        assertThat(text(ha("").with("vm:100", Map.of()))).isEqualTo("vm: 100\n");
    }

    @Test
    void removingASectionRemovesAllItsKeys() {
        var file = ha(FILE).without("ocf:web").without("ocf:none");
        assertThat(text(file)).isEqualTo("# the shop\nocf: db\n\tagent heartbeat:pgsql\n");
        assertThat(text(file.without("ocf:db"))).isEqualTo("# the shop\n");
        assertThat(text(ha("vm: 1\n\nvm: 2\n# note\n\tstate stopped\n# next\nvm: 3\n")
                        .without("vm:2")))
                .isEqualTo("vm: 1\n\n# next\nvm: 3\n");
    }

    @Test
    void removalDoesNotActivateADuplicate() throws FormatException {
        assertThat(text(storage("nfs: a\n\ndir: a\n").without("dir:a"))).isEmpty();
        assertThat(text(storage("dir: a\n\tx 1\n#\n\tx 2\n").with("dir:a", Map.of("x", ""))))
                .isEqualTo("dir: a\n#\n");
    }

    @ParameterizedTest
    @CsvSource({
        "web, port, 80, '''web'' must be TYPE:NAME'",
        "ocf:web, a b, 80, '''a b'' is not a valid key'",
        "ocf:web, port, '80\nocf: other', port must be one line",
        "nfs:a, port, 80, a already exists with type dir"
    })
    void anEditThatWouldBeReadDifferentlyIsRejected(String id, String key, String value, String message) {
        assertThatThrownBy(() -> storage("dir: a\n").with(id, Map.of(key, value)))
                .hasMessage(message);
    }

    @Test
    void theDigestIsTheSha1OfTheFile() {
        assertThat(storage("abc").digest()).isEqualTo("a9993e364706816aba3e25717850c26c9cd0d89d");
    }

    @ParameterizedTest
    @EnumSource(SectionSyntax.class)
    void aKeyWithAnInvisibleCharacterIsReportedByName(SectionSyntax syntax) {
        for (var line : List.of("author\u00a0 Ann", "author\u00a0Ann", "\u200bauthor Ann", "author\u202f")) {
            assertThat(SectionFile.parse("a.cfg", syntax, "smtp: mail\n\t" + line)
                            .problems())
                    .singleElement()
                    .asString()
                    .startsWith("a.cfg: line 2: the key author is ignored; remove the invisible character U+")
                    .endsWith(", and put a space between the key and its value");
        }
    }
}
