package org.quorate.ha.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;

class HaEditTest {
    private static final String HOME = "node-affinity: home\n\tresources vm:100\n\tnodes n1\n\n";
    private static final HaTexts TEXTS = new HaTexts(
            "vm: 100\nvm: 101\n\tgroup g\nvm: 102\n", HOME, "group: g\n\tnodes n2\n", "", Set.of("n1", "n2"));

    private static HaEdit edit(HaFile file, String text) {
        return new HaEdit(file, text.getBytes(UTF_8), TEXTS);
    }

    @Test
    void anInvalidSectionBlocksOnlyItsOwnChangesAndCanBeRepaired() throws HaRefusedException {
        var text = "\uFEFFvm: 100\r\n  State stopped\r\n\r\nvm: 101\r\n";
        var edit = edit(HaFile.RESOURCES, text);
        assertThat(edit.update("vm:101", Map.of("state", "stopped")))
                .asString(UTF_8)
                .isEqualTo(text + "\tstate stopped\r\n");
        assertThatThrownBy(() -> edit.update("vm:100", Map.of("state", "started")))
                .hasMessageContaining("'State' is not a key");
        assertThat(edit.update("vm:100", Map.of("State", "")))
                .asString(UTF_8)
                .isEqualTo("\uFEFFvm: 100\r\n\r\nvm: 101\r\n");
    }

    @Test
    void anInvalidHeaderBlocksEveryChange() {
        assertThatThrownBy(() -> edit(HaFile.RESOURCES, "vm: 100\n\nvm 101\n\tstate stopped\n")
                        .remove("vm:100"))
                .hasMessageContainingAll("line 3", "correct this line first");
    }

    @Test
    void aChangeThatAddsAProblemIsRefused() {
        var rules = edit(HaFile.RULES, HOME);
        assertThatThrownBy(() -> rules.update("node-affinity:home", Map.of("nodes", "n9")))
                .hasMessageContaining("n9 is not a node");
        assertThatThrownBy(() -> rules.update("node-affinity:home", Map.of("resources", "vm:7")))
                .hasMessageContaining("vm:7 is not a service");
        assertThatThrownBy(() -> rules.update("node-affinity:home", Map.of("resources", "vm:101")))
                .hasMessageContaining("the group 'g' also places vm:101");
        assertThatThrownBy(() -> rules.create("resource-affinity:home", Map.of()))
                .hasMessageContaining("already exists");
        assertThatThrownBy(() -> rules.create(
                        "resource-affinity:apart", Map.of("resources", "vm:100,vm:101,vm:102", "affinity", "negative")))
                .hasMessageContaining("3 services need a node each, but only 2");
        assertThatThrownBy(() -> edit(HaFile.RESOURCES, "").create("vm:1", Map.of("group", "other")))
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() -> edit(HaFile.GROUPS, TEXTS.groups()).remove("group:g"))
                .hasMessageContaining("is used by vm:101");
    }

    @Test
    void aServiceThatRelease010AcceptedIsAccepted() throws HaRefusedException {
        var rules = "resource-affinity: apart\n\tresources ocf:a,ocf:b\n\taffinity negative\n";
        var edit =
                new HaEdit(HaFile.RESOURCES, "ocf: a\n".getBytes(UTF_8), new HaTexts("", rules, "", "", Set.of("n1")));
        for (var key : Set.of("max_restarts", "Comment", "Group", "group")) {
            assertThat(edit.update("ocf:a", Map.of(key, "3"))).asString(UTF_8).contains(key + " 3");
        }
        assertThat(edit.create("ocf:b", Map.of())).asString(UTF_8).contains("ocf: b");
        assertThatThrownBy(() -> edit.update("ocf:a", Map.of("max_restart", "11")))
                .hasMessageContaining("must be 0 to 10");
        assertThatThrownBy(() -> edit(HaFile.RESOURCES, "").create("vm:100", Map.of("gruop", "g")))
                .hasMessageContaining("did you mean group?");
    }

    @Test
    void purgingLeavesNoIdleRule() throws HaRefusedException {
        var rules = HOME + "resource-affinity: two\n\tresources vm:100,vm:101\n\taffinity negative\n\n"
                + "resource-affinity: three\n\tresources vm:100,vm:101,vm:102\n\taffinity positive\n";
        assertThat(edit(HaFile.RULES, rules).purge("vm:100"))
                .asString(UTF_8)
                .isEqualTo("resource-affinity: three\n\tresources vm:101,vm:102\n\taffinity positive\n");
    }

    @Test
    void aRefusalStatesAConflictOnceAndCitesNoLine() {
        var rules = edit(HaFile.RULES, "resource-affinity: a\n\tresources vm:100,vm:102\n\taffinity positive\n");
        assertThatThrownBy(() -> rules.create(
                        "resource-affinity:b", Map.of("resources", "vm:100,vm:102", "affinity", "negative")))
                .hasMessage("ha/rules.cfg was not changed: resource-affinity:b: the rule 'a' has the opposite affinity"
                        + " for vm:100, vm:102; remove one of these services from a rule, or disable a rule");
    }
}
