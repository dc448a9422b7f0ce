package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnknownKeysTest {
    private static List<String> warnings(String text) throws ConfigurationException {
        var findings = new Findings("f");
        UnknownKeys.check(CorosyncConf.parse(text, "f"), "knet", findings);
        return findings.warnings();
    }

    @Test
    void letterCaseIsNamed() throws ConfigurationException {
        assertThat(warnings("totem {\nTOKEN: 1\nInterface {\n}\n}\nQUORUM {\n}\n"))
                .containsExactly(
                        "f:2: totem.TOKEN: is an unknown key and has no effect; did you mean token?",
                        "f:3: totem.Interface: is an unknown section and has no effect; did you mean interface?",
                        "f:6: QUORUM: is an unknown section and has no effect; did you mean quorum?");
    }

    @Test
    void misplacedKeysAndKeysOfTheDeviceAreChecked() throws ConfigurationException {
        assertThat(warnings("token: 1\nquorum {\ndevice {\nnet {\nalgoritm: lms\n}\n}\n}\nplugin {\nany: 1\n}\n"))
                .containsExactly(
                        "f:1: token: is outside a section and has no effect; move it into totem",
                        "f:5: quorum.device.net.algoritm: is an unknown key and has no effect; did you mean algorithm?");
    }

    @Test
    void anUnappliedKeyIsReportedUnlessItIsOff() throws ConfigurationException {
        var text = "quorum {\ndevice {\nmaster_wins: %s\n}\n}\n";
        assertThat(warnings(text.formatted("on")))
                .singleElement()
                .asString()
                .startsWith("f:3: quorum.device.master_wins: is ignored");
        assertThat(warnings(text.formatted("off"))).isEmpty();
    }

    @Test
    void anInvisibleCharacterInAValueIsNamed() throws ConfigurationException {
        assertThat(warnings("totem {\ncluster_name: a\u00a0\n}\n"))
                .singleElement()
                .asString()
                .contains("f:2", "U+00A0");
        assertThat(new Problem("f", 1, "totem.token", "1\u00a0", "must be a number", "").toString())
                .contains("\"1<U+00A0>\"");
    }
}
