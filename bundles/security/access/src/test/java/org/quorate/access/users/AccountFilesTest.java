package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.UserConfig.Kind;
import org.quorate.plugin.kit.MemoryTree;

class AccountFilesTest {
    private static final String USER = "ann@pve";
    private static final String TOKEN = USER + "!watch";

    private final MemoryTree memory = new MemoryTree();
    private final AccountFiles accounts = new AccountFiles(memory);
    private final UserDirectory users = new UserDirectory(memory);

    private String file(String path) {
        return new String(memory.files().getOrDefault(path, new byte[0]), UTF_8);
    }

    @Test
    void whoIsRemovedLeavesNoPasswordAndNoSecret() throws Exception {
        accounts.change(present -> present.with(Kind.USER, USER, Map.of("enable", "1"))
                .with(Kind.TOKEN, TOKEN, Map.of("expire", "0", "privsep", "0")));
        users.setPassword(USER, "a long secret");
        var secret = accounts.renewSecret(TOKEN);
        assertThat(users.ofToken(TOKEN + "=" + secret).getName()).isEqualTo(TOKEN);
        assertThat(accounts.renewSecret(TOKEN)).isNotEqualTo(secret);
        assertThatThrownBy(() -> users.ofToken(TOKEN + "=" + secret)).hasMessage("invalid token");

        accounts.change(present -> present.without(Kind.USER, USER));
        assertThat(file("user.cfg") + file("priv/shadow.cfg") + file("priv/token.cfg"))
                .isEmpty();
        assertThatThrownBy(() -> accounts.renewSecret(TOKEN)).hasMessage("there is no token " + TOKEN);
    }

    @Test
    void whoIsNewDoesNotInheritAPassword() throws Exception {
        memory.files()
                .put(
                        "priv/shadow.cfg",
                        "ann:$5$abcdefgh$AVKsPBNtNFkXXKvvkrPMobKUZbm0i7P2XfVbwGW9BS/:\n".getBytes(UTF_8));
        accounts.change(present -> present.with(Kind.USER, USER, Map.of("enable", "1")));
        assertThatThrownBy(() -> users.login(USER, "secret5", "127.0.0.1")).hasMessage("authentication failure");
    }

    @Test
    void aChangeThatIsRefusedWritesNothingAndLeavesNoLock() {
        assertThatThrownBy(() -> accounts.change(_ -> {
                    throw new AccessRefusedException("no");
                }))
                .hasMessage("no");
        assertThat(memory.paths()).doesNotContain("user.cfg", "priv/lock/file-user_cfg");
    }

    @Test
    void withoutQuorumTheRefusalNamesTheFile() {
        var tree = new MemoryTree();
        tree.setQuorate(false);
        assertThatThrownBy(() -> new AccountFiles(tree).change(present -> present))
                .hasMessage("cannot change user.cfg: no quorum; run 'pvecm explain' to see why");
        assertThatThrownBy(() -> tree.update("storage.cfg", content -> content))
                .hasMessage("cannot change storage.cfg: no quorum; run 'pvecm explain' to see why");
    }
}
