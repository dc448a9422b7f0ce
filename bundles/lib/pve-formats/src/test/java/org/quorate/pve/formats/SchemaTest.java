package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.spi.files.FileProblem;

class SchemaTest {
    private static final String REALM = "ldap: corp\n\tserver1 a\n\tbase_dn dc=x\n\tuser_attr uid\n";

    private static List<String> lines(List<FileProblem> problems) {
        return problems.stream()
                .map(problem -> problem.severity() + " " + problem.line() + " " + problem.message())
                .toList();
    }

    private static List<String> domains(String text) {
        return lines(DomainsConfig.parse(text.getBytes(UTF_8)).check(Set.of("radius")));
    }

    private static List<String> datacenter(String text) {
        return lines(DatacenterConfig.parse(text.getBytes(UTF_8)).check());
    }

    /** Returns the text as different editors save it. */
    private static List<String> variants(String text) {
        return List.of(text, "\uFEFF" + text, text.replace("\n", "\r\n"), text.replace(' ', '\t'), text.strip());
    }

    @Test
    void validFilesHaveNoProblemsHoweverTheyAreSaved() {
        for (var text : variants(REALM + "\ttfa type=oath,digits=8\n\nradius: r\n\tanything 1\n\npam: pam\n")) {
            assertThat(domains(text)).isEmpty();
        }
        for (var text : variants("ha: shutdown_policy=migrate\nnext-id: lower=200,upper=299\n")) {
            assertThat(datacenter(text)).isEmpty();
        }
    }

    @Test
    void optionsHaveTheTypesOfTheApi() {
        var text = "migration: secure,network=192.0.2.0/24\nnext-id: lower=200\nmax_workers: 4\nbwlimit: move=10\n"
                + "registered-tags: a;b\ncrs: ha-rebalance-on-start=yes,ha-auto-rebalance-margin=0.1\nconsole: none\n";
        assertThat(DatacenterConfig.parse(text.getBytes(UTF_8)).typedOptions())
                .isEqualTo(Map.of(
                        "migration", Map.of("type", "secure", "network", "192.0.2.0/24"),
                        "next-id", Map.of("lower", 200L),
                        "max_workers", 4L,
                        "bwlimit", "move=10",
                        "registered-tags", List.of("a", "b"),
                        "crs", Map.of("ha-rebalance-on-start", 1L, "ha-auto-rebalance-margin", 0.1)));
    }

    @Test
    void datacenterProblemsNameTheRemedy() {
        assertThat(
                        datacenter(
                                "HA: shutdown_policy=freeze\nkeybord: de\nha: shutdown_policy=Freeze\nmigration_unsecure: 1\u00a0\nfencing: both\n"))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("WARNING 1 ").endsWith("did you mean ha?"),
                        line -> assertThat(line).isEqualTo("WARNING 2 unknown key 'keybord'; did you mean keyboard?"),
                        line -> assertThat(line).startsWith("WARNING 3 ha ").endsWith("did you mean freeze?"),
                        line -> assertThat(line).startsWith("WARNING 4 ").endsWith("U+00A0 (no-break space)"),
                        line -> assertThat(line).startsWith("INFO 4 ").endsWith(": migration_unsecure, fencing"));
    }

    @Test
    void realmKeysThatAreUnknownOrUnappliedAreReported() {
        assertThat(
                        domains(
                                REALM
                                        + "\tfiltr (a=b)\n\tpassword hunter2\n\tverify no\n\tgroup_dn x\n\tPort 1\n\tserver2 b\u200b\n"))
                .noneMatch(line -> line.contains("hunter2"))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("WARNING 5 unknown key 'filtr'; did you mean filter?"),
                        line -> assertThat(line).startsWith("WARNING 6 password has no effect"),
                        line -> assertThat(line).startsWith("WARNING 7 verify must be 0 or 1"),
                        line -> assertThat(line).startsWith("INFO 8 ").endsWith("group_dn"),
                        line -> assertThat(line).startsWith("WARNING 9 ").endsWith("did you mean port?"),
                        line -> assertThat(line).startsWith("WARNING 10 ").contains("U+200B (zero width space)"));
    }

    @Test
    void realmsThatAcceptNoLoginAreReported() {
        assertThat(domains("openid: sso\n\tclient-id x\n"))
                .singleElement()
                .asString()
                .contains("type openid is not supported");
        assertThat(domains("ad: w\n\tserver1 a\n")).containsExactly("WARNING 1 ad:w needs the key domain");
        assertThat(domains("pve: pve\n\ttfa type=yubico,id=1\n"))
                .singleElement()
                .asString()
                .contains("refuses password logins");
        assertThat(domains(REALM + "\tmod ldaps\n")).anyMatch(line -> line.startsWith("CRITICAL 5 "));
    }

    @Test
    void theKeysOfAMisspelledHeaderDoNotJoinThePreviousSection() {
        for (var header : List.of("VM: 101", "vm:\u00a0101", "\uFEFFvm: 101")) {
            var file = SectionFile.parse("f", SectionSyntax.HA, "vm: 100\n\n" + header + "\n\tstate stopped\n");
            assertThat(file.sections())
                    .singleElement()
                    .extracting(Section::properties)
                    .isEqualTo(Map.of());
            assertThat(file.problems().getFirst().message())
                    .containsAnyOf("did you mean 'vm:'?", "U+00A0", "byte order mark");
        }
    }

    @Test
    void anOpenSchemaRejectsOnlyAnotherLetterCase() {
        var keys = KeySchema.EMPTY.optional(ValueType.STRING, "state").open();
        assertThat(keys.problem("State", "x")).contains("unknown key 'State'; did you mean state?");
        assertThat(keys.problem("stats", "x")).isEmpty();
    }

    @Test
    void aSecretIsCheckedWithoutBeingQuoted() {
        assertThat(SecretFile.check("hunter2\r\n".getBytes(UTF_8))).isEmpty();
        assertThat(SecretFile.check("hunter2\nnote\n".getBytes(UTF_8))).hasSize(1);
        assertThat(lines(SecretFile.check("\uFEFFhunter2".getBytes(UTF_8))))
                .singleElement()
                .asString()
                .contains("byte order mark")
                .doesNotContain("hunter2");
    }
}
