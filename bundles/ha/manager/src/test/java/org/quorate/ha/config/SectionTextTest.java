package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SectionTextTest {
    private static final String FILE = """
            # the shop
            ocf: web
            	agent heartbeat:apache
              port 80
            	# a port that is free

            ocf: db
            	agent heartbeat:pgsql
            """;

    @Test
    void onlyWhatIsChangedChanges() throws HaConfigException {
        var text = new SectionText(FILE);
        var values = new LinkedHashMap<String, String>();
        values.put("port", "81");
        values.put("agent", "");
        values.put("state", "stopped");
        text.put("ocf:web", values);
        assertThat(text).hasToString("""
                # the shop
                ocf: web
                	port 81
                	# a port that is free
                	state stopped

                ocf: db
                	agent heartbeat:pgsql
                """);
    }

    @Test
    void aNewSectionStandsAtTheEnd() throws HaConfigException {
        var text = new SectionText(FILE);
        text.put("vm:100", Map.of("state", "started"));
        assertThat(text).hasToString(FILE + "\nvm: 100\n\tstate started\n");
        var empty = new SectionText("");
        empty.put("vm:100", Map.of());
        assertThat(empty).hasToString("vm: 100\n");
    }

    @Test
    void aSectionGoesWithWhatIsInIt() throws HaConfigException {
        var text = new SectionText(FILE);
        text.remove("ocf:web");
        text.remove("ocf:none");
        assertThat(text).hasToString("# the shop\nocf: db\n\tagent heartbeat:pgsql\n");
        text.remove("ocf:db");
        assertThat(text).hasToString("# the shop\n");
    }

    @ParameterizedTest
    @CsvSource({
        "web, port, 80, 'web' must be TYPE:NAME",
        "ocf:web, a b, 80, 'a b' is no name of a key",
        "ocf:web, port, '80\nocf: other', port must be one line"
    })
    void nothingCanBecomeSomethingElse(String id, String key, String value, String message) {
        assertThatThrownBy(() -> new SectionText("").put(id, Map.of(key, value)))
                .hasMessage(message);
    }
}
