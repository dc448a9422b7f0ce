package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FirewallEditorTest {
    private static final FirewallRule SSH =
            new FirewallRule(0, false, "in", "ACCEPT", "SSH", Map.of("source", "+a", "iface", "net0"), "x");
    private static final String LINE = "|IN SSH(ACCEPT) -i net0 -source +a # x";

    private static FirewallEditor editor(String bytes) {
        return new FirewallEditor(bytes.getBytes(ISO_8859_1));
    }

    private static String bytes(FirewallEditor editor) {
        return new String(editor.bytes(), ISO_8859_1);
    }

    @Test
    void otherLinesKeepTheirBytes() {
        var head = "\u00ef\u00bb\u00bf[rules] # \u00ff\r\nnonsense\r\n";
        var editor = editor(head + "[group g]\r\nOUT DROP");
        editor.insert(0, SSH);
        editor.option("enable", "1");
        assertThat(bytes(editor))
                .isEqualTo(head.replace("nonsense", LINE + "\r\nnonsense")
                        + "[group g]\r\nOUT DROP\r\n\r\n[OPTIONS]\r\nenable: 1\r\n");
    }

    @Test
    void aRuleMovesBeforeItsTargetOrToTheEnd() {
        var editor = editor("[RULES]\nIN  A\n# note\nIN B\nIN C");
        editor.move(2, 0);
        assertThat(bytes(editor)).isEqualTo("[RULES]\nIN C\nIN  A\n# note\nIN B\n");
        editor.move(0, 2);
        editor.move(0, 99);
        editor.move(1, 1);
        assertThat(bytes(editor)).isEqualTo("[RULES]\n# note\nIN C\nIN B\nIN  A\n");
        editor.remove(1);
        editor.replace(0, SSH);
        assertThat(bytes(editor)).isEqualTo("[RULES]\n# note\n" + LINE + "\nIN  A\n");
    }

    @Test
    void anOptionKeepsItsCommentAndIsRemovedWithItsDuplicates() {
        var editor = editor("[OPTIONS]\nndp: 0\nEnable: 0 # later\nndp: 1\n\n[RULES]\n");
        editor.option("enable", "1");
        editor.option("ndp", "");
        editor.option("radv", "1");
        assertThat(bytes(editor)).isEqualTo("[OPTIONS]\nenable: 1 # later\nradv: 1\n\n[RULES]\n");
    }
}
