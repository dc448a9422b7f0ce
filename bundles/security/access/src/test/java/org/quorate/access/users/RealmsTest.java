package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.files.MemoryTree;
import org.quorate.access.files.TreeFiles;
import org.quorate.spi.access.RealmPasswords;

class RealmsTest {
    private final List<String> modes = new ArrayList<>();

    private Realms realms(String lines) {
        var memory = new MemoryTree();
        memory.files().put("domains.cfg", ("ldap: corp\n\tserver1 a\n" + lines).getBytes(UTF_8));
        var realms = new Realms(new TreeFiles(memory.tree));
        realms.add((realm, _, _) -> modes.add(realm.value("mode").orElse("ldap")), Map.of(RealmPasswords.TYPE, "ldap"));
        return realms;
    }

    @Test
    void aCommentDoesNotTurnLdapsIntoPlainLdap() throws Exception {
        assertThat(realms("#\tserver2 old\n\tmode ldaps\n").isRight("bob@corp", "secret"))
                .isTrue();
        assertThat(modes).containsExactly("ldaps");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n\tmode ldaps\n", "mode ldaps\n", "\tmode: ldaps\n"})
    void aRealmThatLostItsTlsSettingReceivesNoPassword(String lines) {
        assertThatThrownBy(() -> realms(lines).isRight("bob@corp", "secret"))
                .hasMessageContaining("invalid TLS setting");
        assertThat(modes).isEmpty();
    }
}
