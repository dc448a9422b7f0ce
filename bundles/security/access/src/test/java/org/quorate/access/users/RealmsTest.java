package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.files.TreeFiles;
import org.quorate.containment.PluginFaults;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.access.RealmPasswords;

class RealmsTest {
    private final List<String> modes = new ArrayList<>();

    private Realms realms(String lines) {
        return realms(lines, Duration.ofMinutes(1));
    }

    private Realms realms(String lines, Duration timeout) {
        var memory = new MemoryTree();
        memory.files().put("domains.cfg", ("ldap: corp\n\tserver1 a\n" + lines).getBytes(UTF_8));
        var realms = new Realms(new TreeFiles(memory), timeout);
        realms.add((realm, _, _) -> modes.add(realm.value("mode").orElse("ldap")), Map.of(RealmPasswords.TYPE, "ldap"));
        return realms;
    }

    private static Map<String, ?> ranked(int ranking, long id) {
        return Map.of(RealmPasswords.TYPE, List.of("ad", "ldap"), "service.ranking", ranking, "service.id", id);
    }

    @Test
    void theHighestRankingAndThenTheOldestServiceIsAsked() throws Exception {
        var realms = realms("");
        RealmPasswords oldest = (_, _, _) -> modes.add("oldest");
        RealmPasswords newer = (_, _, _) -> modes.add("newer");
        realms.add(oldest, ranked(5, 10));
        realms.add(newer, ranked(5, 11));
        realms.add((_, _, _) -> modes.add("low"), ranked(-1, 12));
        realms.isRight("bob@corp", "secret", "");
        realms.add(newer, ranked(6, 11));
        realms.isRight("bob@corp", "secret", "");
        realms.remove(newer);
        realms.remove(oldest);
        realms.isRight("bob@corp", "secret", "");
        assertThat(modes).containsExactly("oldest", "newer", "ldap");
    }

    @ParameterizedTest
    @ValueSource(strings = {"threw java.lang.LinkageError", "threw java.lang.NullPointerException", "did not return"})
    void aFaultyPluginRefusesTheLogin(String fault) {
        var realms = realms("", fault.startsWith("threw") ? Duration.ofMinutes(1) : Duration.ofMillis(50));
        var blocked = new Semaphore(0);
        var plugin = (RealmPasswords) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RealmPasswords.class}, (_, _, _) -> switch (fault) {
                    case "threw java.lang.LinkageError" -> throw new LinkageError("a bug");
                    case "did not return" -> {
                        blocked.acquireUninterruptibly();
                        yield true;
                    }
                    default -> null;
                });
        realms.add(plugin, ranked(1, 10));
        assertThatThrownBy(() -> realms.isRight("bob@corp", "secret", "")).isInstanceOf(AccessRefusedException.class);
        blocked.release();
        assertThat(PluginFaults.last(plugin.getClass().getName()).orElseThrow().description())
                .startsWith("RealmPasswords.isRight " + fault);
        assertThat(modes).as("no other service is asked").isEmpty();
    }

    @Test
    void aCommentDoesNotTurnLdapsIntoPlainLdap() throws Exception {
        assertThat(realms("#\tserver2 old\n\tmode ldaps\n").isRight("bob@corp", "secret", ""))
                .isTrue();
        assertThat(modes).containsExactly("ldaps");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n\tmode ldaps\n", "mode ldaps\n", "\tmode: ldaps\n"})
    void aRealmThatLostItsTlsSettingReceivesNoPassword(String lines) {
        assertThatThrownBy(() -> realms(lines).isRight("bob@corp", "secret", ""))
                .hasMessageContaining("invalid TLS setting");
        assertThat(modes).isEmpty();
    }
}
