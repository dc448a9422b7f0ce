package org.quorate.guest.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.guest.GuestHandle;

class MigrationLockTest {
    /** Returns the calls on a guest whose lock is removed as soon as it is not reserved. */
    @SuppressWarnings("NullAway") // the result of a void method
    private static List<String> await(String lock, Duration timeout) throws Exception {
        var calls = new ArrayList<String>();
        var guest = (GuestHandle) Proxy.newProxyInstance(
                GuestHandle.class.getClassLoader(), new Class<?>[] {GuestHandle.class}, (_, method, _) -> {
                    calls.add(method.getName());
                    return calls.contains("close") ? Map.of() : Map.of("lock", lock);
                });
        MigrationLock.await(_ -> guest, timeout);
        return calls;
    }

    @Test
    void theGuestIsReleasedUntilTheMigrationHasUnlockedIt() throws Exception {
        assertThat(await("migrate", Duration.ofMinutes(1))).containsExactly("settings", "close", "settings");
    }

    @Test
    void otherLocksAndALockThatStaysAreLeftToTheStart() throws Exception {
        assertThat(await("backup", Duration.ofMinutes(1))).containsExactly("settings");
        assertThat(await("migrate", Duration.ZERO)).containsExactly("settings");
    }
}
