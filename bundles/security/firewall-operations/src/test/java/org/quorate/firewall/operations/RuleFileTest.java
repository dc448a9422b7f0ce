package org.quorate.firewall.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.quorate.filter.Firewall;
import org.quorate.filter.FirewallProblem;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;

class RuleFileTest {
    private static final UpdateParameters PLAIN = new UpdateParameters(DigestParameter.ANY, null);

    private byte[] content = "[RULES]\nIN DROP -source bad\nIN ACCEPT # last\n".getBytes(UTF_8);

    private final RuleFile file = new RuleFile(
            fake(ClusterTree.class, (_, method, arguments) -> {
                if (method.getName().equals("update")) {
                    content = ((FileEdit<?>) arguments[1]).apply(content);
                    return true;
                }
                return content;
            }),
            () -> fake(
                    Firewall.class,
                    (_, _, arguments) -> FirewallDocument.parse((String) arguments[1]).rules().stream()
                            .filter(rule ->
                                    rule.enabled() && rule.option("source").equals("bad"))
                            .map(rule -> new FirewallProblem(
                                    "f", rule.line(), "unknown (line skipped)", "define it", "source"))
                            .toList()),
            "firewall/cluster.fw",
            OptionSet.CLUSTER,
            "");

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void assertRefused(String field, ThrowingCallable change) {
        var before = content.clone();
        assertThatThrownBy(change)
                .isInstanceOfSatisfying(
                        OperationException.class, e -> assertThat(e.errors()).containsOnlyKeys(field));
        assertThat(content).isEqualTo(before);
    }

    @Test
    void anInvalidRuleCanBeDisabledAndMovedButNotAddedOrEnabled() throws Exception {
        assertThat(file.rule(0).errors()).contains(Map.of("source", "unknown; define it"));
        file.change(0, Map.of("enable", "0"), 2, PLAIN);
        assertThat(content).asString(UTF_8).isEqualTo("[RULES]\nIN ACCEPT # last\n|IN DROP -source bad\n");
        assertRefused("source", () -> file.change(1, Map.of("enable", "1"), null, PLAIN));
        assertRefused(
                "source",
                () -> file.add(0, Map.of("type", "in", "action", "DROP", "source", "bad"), DigestParameter.ANY));
        assertRefused("action", () -> file.add(0, Map.of("type", "in"), DigestParameter.ANY));
        assertRefused(
                "delete", () -> file.change(1, Map.of(), null, new UpdateParameters(DigestParameter.ANY, "action")));
        file.change(1, Map.of("enable", "1"), null, new UpdateParameters(DigestParameter.ANY, "source"));
        assertThat(content).asString(UTF_8).endsWith("\nIN DROP\n");
    }

    @Test
    void optionsCannotAddLines() throws Exception {
        assertRefused("policy_in", () -> file.setOptions(Map.of("policy_in", "DROP\n[RULES]"), PLAIN));
        assertRefused("enable", () -> file.setOptions(Map.of("enable", "maybe"), PLAIN));
        assertRefused("ndp", () -> file.setOptions(Map.of("ndp", "1"), PLAIN));
        file.setOptions(Map.of("enable", "true"), PLAIN);
        assertThat(file.options().options()).isEqualTo(Map.of("enable", 1L));
    }

    @Test
    void aStaleDigestAMissingRuleAndADamagedFileAreRefused() throws Exception {
        var digest = new DigestParameter(file.rule(0).digest());
        file.remove(0, digest);
        assertThatThrownBy(() -> file.remove(0, digest)).hasMessageContaining("modified configuration");
        assertThatThrownBy(() -> file.remove(1, DigestParameter.ANY))
                .hasMessageContainingAll("no rule at position 1", "does not exist");
        content = "[RULEZ]\n".getBytes(UTF_8);
        assertThatThrownBy(() -> file.setOptions(Map.of("enable", "1"), PLAIN))
                .hasMessageContaining("damaged; edit line 1");
    }
}
