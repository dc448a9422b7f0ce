package org.quorate.inventory.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.inventory.Inventory;
import org.quorate.spi.operation.OperationException;

class PoolEditTest {
    private static final String FILE = "pool:web:Web:100,999,typo:nfs:\npool:db::101::\n";

    private String guests = "";
    private String storages = "";
    private boolean delete;
    private boolean allowMove;

    /** Has every privilege, except on one path. */
    private record Barred(String path) implements Caller {
        @Override
        public String getName() {
            return "ann@pve";
        }

        @Override
        public boolean isRoot() {
            return false;
        }

        @Override
        public boolean may(String privilege, String where) {
            return !where.equals(path);
        }
    }

    private static <T> T returning(Class<T> type, Object result) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> result));
    }

    private String apply(String pool, String barred) {
        return new PoolEdit(Optional.empty(), guests, storages, delete, allowMove)
                .apply(
                        UserConfig.parse(FILE),
                        pool,
                        new Barred(barred),
                        returning(Inventory.class, Set.of(100L, 101L, 102L)))
                .text();
    }

    private void assertRefused(int status, String pool, String barred) {
        assertThatThrownBy(() -> apply(pool, barred))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        e -> assertThat(e.kind().status()).isEqualTo(status));
    }

    @Test
    void anExistingGuestIsAddedByACallerWhoMayEditItsAcl() {
        guests = "102";
        assertThat(apply("web", "")).isEqualTo(FILE.replace("100,", "100,102,"));
        assertRefused(403, "web", "/vms/102");
        assertRefused(404, "none", "");
        guests = "102,103";
        assertRefused(400, "web", "");
    }

    @Test
    void aMoveNeedsTheFlagAndTheOtherPool() {
        guests = "101";
        assertRefused(400, "web", "");
        allowMove = true;
        assertRefused(403, "web", "/pool/db");
        assertThat(apply("web", "")).isEqualTo("pool:web:Web:100,101,999,typo:nfs:\npool:db::::\n");
    }

    @Test
    void aMemberThatNoLongerExistsCanBeRemoved() {
        delete = true;
        guests = "999";
        storages = "nfs";
        assertThat(apply("web", "")).isEqualTo(FILE.replace("999,typo:nfs", "typo:"));
        assertRefused(400, "db", "");
    }
}
