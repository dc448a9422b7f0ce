package org.quorate.shell.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.containment.PluginOrigin;
import org.quorate.shell.guard.CommandService;
import org.quorate.shell.guard.GuardedCommand;

class ShortNameSessionTest {
    private final CommandProcessorImpl processor = new CommandProcessorImpl();
    private final ShortNameSession session = new ShortNameSession(
            processor, InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());

    @AfterEach
    void close() {
        session.close();
    }

    private void add(String scope, String name, boolean builtIn) {
        var target = new CommandProxy(new Object(), name);
        var service = new CommandService(new PluginOrigin(scope, "1", builtIn), target);
        processor.addCommand(scope, new GuardedCommand(scope, name, target, service), name);
    }

    private String resolved(String name) {
        return session.get("*:" + name) instanceof GuardedCommand command ? command.name() : "none";
    }

    @ParameterizedTest
    @CsvSource({
        "port, rest, ssh",
        "enable, scr, pvesr",
        "disable, scr, pvesr",
        "uninstall, felix, bundle",
        "reboot, fence, qm",
        "apply, firewall, config",
        "unlock, qm, pct"
    })
    void aReleasedNameKeepsItsMeaning(String name, String scope, String rival) {
        add(rival, name, true);
        add(scope, name, true);
        add("shell", name, true);
        for (int plugin = 0; plugin < 200; plugin++) {
            assertThat(resolved(name)).isEqualTo(scope + ":" + name);
            add("plugin" + plugin, name, false);
        }
    }

    @Test
    void theNameOfAnAbsentCommandPassesOnlyToPlugins() {
        add("qm", "reboot", true);
        assertThat(resolved("reboot")).isEqualTo("none");
        add("vendor", "reboot", false);
        assertThat(resolved("REBOOT")).isEqualTo("vendor:reboot");
    }

    @Test
    void portIsThatOfSshWithoutTheRestApi() {
        add("acme", "port", false);
        add("ssh", "port", true);
        assertThat(resolved("port")).isEqualTo("ssh:port");
    }

    @Test
    void otherNamesFollowTheScopeVariableAndThenTheAlphabet() {
        for (char letter = 'z'; letter >= 'a'; letter--) {
            add("plugin-" + letter, "greet", false);
            assertThat(resolved("greet")).isEqualTo("plugin-" + letter + ":greet");
        }
        add("ha", "greet", true);
        assertThat(resolved("greet")).as("a new built-in command").isEqualTo("plugin-a:greet");
        add("tree", "greet", false);
        assertThat(resolved("greet")).isEqualTo("tree:greet");
    }

    @Test
    void aScriptCanSetItsOwnOrder() {
        add("rest", "port", true);
        add("ssh", "port", true);
        session.put("SCOPE", "ssh:*");
        assertThat(resolved("port")).isEqualTo("ssh:port");
        session.put("SCOPE", "ha:*");
        assertThat(resolved("port")).isEqualTo("rest:port");
        session.put("SCOPE", "ha");
        assertThat(resolved("port")).isEqualTo("none");
    }
}
