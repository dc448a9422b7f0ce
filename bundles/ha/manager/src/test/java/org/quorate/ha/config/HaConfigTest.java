package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.HaFile;
import org.quorate.ha.RequestedState;
import org.quorate.ha.config.Rules.NodeAffinity;

class HaConfigTest {
    private static final String SERVICES = "ocf: web\n\tagent heartbeat:Dummy\n\nocf: db\n";
    private static final String HOME = "node-affinity: home\n\tresources ocf:web\n\tnodes n1\n\tstrict 1\n";
    private static final String OTHER = "\nnode-affinity: other\n\tresources ocf:db\n\tnodes n2\n\tstrict 1\n";
    private static final String LICENSED = "group: licensed\n\tnodes n3\n\trestricted 1\n";

    private static HaConfig config(String resources, String rules, String groups, String saved) {
        return new HaConfig(new HaTexts(resources, rules, groups, saved, Set.of("n1", "n2", "n3")));
    }

    private static ResourceConfig service(HaConfig config, String id) {
        return Objects.requireNonNull(config.resources().get(id));
    }

    private static List<String> problems(HaConfig config) {
        return config.problems().stream()
                .map(problem -> problem.place() + ": " + problem.cause())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\tState stopped",
                "\tstat disabled",
                "\tstate Stopped",
                "\tstate stoped",
                "\tstate=stopped",
                "\tstate: stopped",
                "\tstate\u00a0stopped",
                "\tstate stopped\u00a0",
                "\u00a0state stopped",
                "state stopped",
                "\nstate stopped",
                "\tstate stopped # for now",
                "\tstate started\n\tstate stopped",
                "\tState disabled",
                "\tsatte disabled",
                "\tstatus stopped",
                "ocf: web"
            })
    void aTypoNeitherStartsItsServiceNorAffectsAnother(String line) {
        var config = config("ocf: web\n\tagent a:b\n" + line + "\n\nocf: db\n", "", "", "");
        assertThat(service(config, "ocf:web").requested()).isEqualTo(RequestedState.IGNORED);
        assertThat(service(config, "ocf:web").error()).startsWith("ha/resources.cfg: line ");
        assertThat(service(config, "ocf:db").requested()).isEqualTo(RequestedState.STARTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Group mysql", "stats disabled", "status disabled", "slave disabled", "State /run/x"})
    void aParameterThatResemblesAKeyLeavesItsServiceManaged(String line) {
        var config = config("ocf: web\n\t" + line + "\n", "", LICENSED, "");
        var parts = line.split(" ", 2);
        assertThat(service(config, "ocf:web"))
                .isEqualTo(new ResourceConfig(
                        "ocf", "web", RequestedState.STARTED, 1, 1, true, Map.of(parts[0], parts[1])));
        assertThat(config.rules()).isEqualTo(Rules.NONE);
        assertThat(problems(config)).singleElement().asString().contains("did you mean");
    }

    @Test
    void problemsNameTheirLineAndInvisibleCharacters() {
        var config = config(
                "ocf: a\n\tState stopped\nocf: b\n\tstate stopped\u00a0\nocf: c\n\tmax_restart 11\n\tmax-relocate 2\n\tstatus up\n",
                "",
                "",
                "");
        assertThat(problems(config))
                .containsExactly(
                        "ha/resources.cfg: line 2: ocf:a: 'State' is not a key of HA; did you mean state?",
                        "ha/resources.cfg: line 4: ocf:b: state 'stopped\u00a0' must be 'started', 'stopped', 'disabled' or 'ignored';"
                                + " remove the invisible character U+00A0 (no-break space)",
                        "ha/resources.cfg: line 6: ocf:c: max_restart '11' must be 0 to 10",
                        "ha/resources.cfg: line 7: ocf:c: 'max-relocate' is not a key of HA; did you mean max_relocate?");
        assertThat(config.resources().get("ocf:c"))
                .isEqualTo(new ResourceConfig(
                        "ocf", "c", RequestedState.STARTED, 1, 1, true, Map.of("max-relocate", "2", "status", "up")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ocf db", "OCF: db", "\uFEFFocf: db"})
    void theKeysAfterAnInvalidHeaderDoNotJoinThePreviousSection(String header) {
        var config = config("ocf: web\n\n" + header + "\n\tstate stopped\n", "", "", "");
        assertThat(config.resources()).containsOnlyKeys("ocf:web");
        assertThat(service(config, "ocf:web").requested()).isEqualTo(RequestedState.STARTED);
        assertThat(config.lostHeader(HaFile.RESOURCES).map(HaProblem::line)).contains(3);
    }

    @Test
    void theWayAFileIsSavedDoesNotMatter() {
        var resources = SERVICES + "\tgroup licensed\n";
        var expected = config(resources, HOME, LICENSED, "");
        List<UnaryOperator<String>> variants = List.of(
                text -> "\uFEFF" + text,
                text -> text.replace("\n", "\r\n"),
                text -> text.replace(' ', '\t'),
                text -> text.replace("\t", "  "),
                String::strip,
                text -> "# note\n\n" + text);
        for (var variant : variants) {
            var config = config(variant.apply(resources), variant.apply(HOME), variant.apply(LICENSED), "");
            assertThat(config.problems()).isEmpty();
            assertThat(config.resources()).isEqualTo(expected.resources());
            assertThat(config.rules()).isEqualTo(expected.rules());
        }
    }

    @Test
    void anIdleRuleAndAHarmlessKeyAreOnlyReported() {
        var config = config(
                SERVICES,
                HOME + "\tcolor red\n\nresource-affinity: apart\n\tresources ocf:web\n\taffinity negative\n",
                "",
                "");
        assertThat(config.rules()).isEqualTo(RulesFile.parse(HOME));
        assertThat(problems(config))
                .containsExactly(
                        "ha/rules.cfg: line 5: node-affinity:home: 'color' is unknown; valid keys are comment, disable, nodes, resources, strict",
                        "ha/rules.cfg: line 8: resource-affinity:apart: resources must name two or more");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "strict>stirct",
                "strict>Strict",
                "strict>restricted",
                "strict 1>strict l",
                "\tstrict>strict",
                "nodes n1>nodes n1:high",
                "nodes>node",
                "resources>resource",
                "resources>services",
                "ocf:web>web",
                "ocf:web>OCF:web",
                "node-affinity:>node-afinity:",
                "node-affinity:>node-affinity",
                "node-affinity:>Node-Affinity:",
                "node-affinity:> node-affinity:"
            })
    void aTypoInARuleNeverLiftsItsRestriction(String change) {
        var parts = change.split(">", 2);
        var broken = HOME.replace(parts[0], parts[1]) + OTHER;
        var fresh = config(SERVICES, broken, "", "");
        assertThat(fresh.rules().holds()).containsOnlyKeys("ocf:web");
        assertThat(fresh.rules().allows("ocf:db", "n1")).isFalse();

        var edited = config(SERVICES, broken, "", HOME);
        assertThat(edited.rules().holds().containsKey("ocf:web")
                        || !edited.rules().allows("ocf:web", "n2"))
                .isTrue();
        assertThat(edited.rules().allows("ocf:db", "n1")).isFalse();
        assertThat(config(SERVICES, broken, "", edited.validRules()).validRules())
                .isEqualTo(edited.validRules());
    }

    @Test
    void theLastValidVersionOfARuleKeepsItsServicesRecoverable() {
        var config = config(SERVICES, HOME.replace("strict", "stirct"), "", HOME + OTHER);
        assertThat(config.rules()).isEqualTo(RulesFile.parse(HOME));
    }

    @Test
    void aRuleThatLostItsServicesKeepsItsLastValidVersion() {
        var config = config(SERVICES, HOME.replace("\tresources ocf:web\n", ""), "", HOME);
        assertThat(config.rules()).isEqualTo(RulesFile.parse(HOME));
    }

    @Test
    void restrictionsThatLeaveNoNodeAreReported() {
        var config = config(SERVICES, HOME + OTHER.replace("ocf:db", "ocf:web"), "", "");
        assertThat(config.references())
                .isNotEmpty()
                .allMatch(problem -> problem.text().contains("no node may run ocf:web"));
    }

    @Test
    void unknownNamesAndConflictsAreReported() {
        var rules = HOME.replace("ocf:web", "ocf:web,ocf:wed").replace("n1", "n1,n9")
                + "resource-affinity: a\n\tresources ocf:web,ocf:db\n\taffinity positive\n"
                + "resource-affinity: b\n\tresources ocf:web,ocf:db\n\taffinity negative\n";
        assertThat(problems(config("ocf: web\n\tgroup licensed\nocf: db\n", rules, LICENSED, "")))
                .containsExactly(
                        "ha/rules.cfg: line 2: node-affinity:home: ocf:wed is not a service in ha/resources.cfg; did you mean ocf:web?",
                        "ha/rules.cfg: line 3: node-affinity:home: n9 is not a node of the cluster (n1, n2, n3)",
                        "ha/rules.cfg: line 2: node-affinity:home: the group 'licensed' also places ocf:web; give each service only one node affinity or group",
                        "ha/rules.cfg: line 6: resource-affinity:a: the rule 'b' has the opposite affinity for ocf:db, ocf:web; remove one of these services from a rule, or disable a rule",
                        "ha/rules.cfg: line 9: resource-affinity:b: the rule 'a' has the opposite affinity for ocf:db, ocf:web; remove one of these services from a rule, or disable a rule");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "group licensed>group licenced",
                "group licensed>gruop licensed",
                "group licensed>Group licensed",
                "restricted>restriced",
                "restricted>strict",
                "group:>Group:",
                "nodes>Nodes"
            })
    void aTypoInAGroupHoldsOnlyItsServices(String change) {
        var parts = change.split(">", 2);
        var config = config(
                (SERVICES + "\tgroup licensed\n").replace(parts[0], parts[1]),
                "",
                LICENSED.replace(parts[0], parts[1]),
                "");
        assertThat(config.rules().holds()).containsOnlyKeys("ocf:db");
        assertThat(config.references()).hasSize(1);
    }

    @Test
    void aGroupIsOnlyReportedWhileThereAreNoGroups() {
        var config = config("ocf: web\n\tgroup mysql\n", "", "", "");
        assertThat(config.rules()).isEqualTo(Rules.NONE);
        assertThat(problems(config))
                .containsExactly("ha/resources.cfg: line 2: ocf:web: group 'mysql' does not exist in ha/groups.cfg");
        assertThat(config("ocf: web\n\tgroup licensed\n", "", LICENSED, "")
                        .rules()
                        .nodes())
                .containsExactly(new NodeAffinity("licensed", Set.of("ocf:web"), Map.of("n3", 0), true, true));
    }

    @Test
    void anInvisibleCharacterInAParameterIsReportedWithoutItsValue() {
        var config = config("ocf: web\n\tpasswd hunter2\u00a0\n\tcomment a\u00a0b\n", "", "", "");
        assertThat(problems(config))
                .containsExactly(
                        "ha/resources.cfg: line 2: ocf:web: passwd contains the invisible character U+00A0 (no-break space); remove it");
        assertThat(service(config, "ocf:web").requested()).isEqualTo(RequestedState.STARTED);
    }
}
