package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.launcher.StartException;
import org.quorate.tools.KnownOptions;

class PvecmHelpTest {
    @Test
    void aCommandHasItsOwnLines() throws StartException {
        assertThat(PvecmHelp.text("nodes", false))
                .startsWith("  pvecm  --home DIR [--json] status | nodes\n")
                .hasLineCount(2);
        assertThat(PvecmHelp.text("", false))
                .isEqualTo(PvecmHelp.text("help", false))
                .contains("delnode NODE", "mtunnel");
    }

    @Test
    void verboseSaysWhatItsOptionsMean() throws StartException {
        assertThat(PvecmHelp.text("keygen", true))
                .contains("\n  -s BYTES                 length of the key")
                .doesNotContain("--force");
    }

    @Test
    void eachOptionHasAMeaning() throws StartException {
        var text = PvecmHelp.text("help", true);
        assertThat(KnownOptions.all().get("pvecm"))
                .filteredOn(option -> !option.matches("--link[1-7]")) // told with the first
                .allSatisfy(option -> assertThat(text).contains("\n  " + option + " "));
    }

    @Test
    void aCommandThatThereIsNotIsNamed() {
        assertThatThrownBy(() -> PvecmHelp.text("ad", false)).hasMessageContaining("unknown command ad; 'pvecm help'");
    }

    @Test
    void aCommandThatIsHandedOverKeepsItsHelp() {
        assertThat(PvecmHelp.isWanted(List.of("mtunnel", "--run-command", "--", "ls", "--help")))
                .isFalse();
        assertThat(PvecmHelp.isWanted(List.of("status", "--help"))).isTrue();
    }
}
