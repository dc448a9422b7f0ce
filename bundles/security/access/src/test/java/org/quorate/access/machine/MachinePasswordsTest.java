package org.quorate.access.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.access.RealmException;

/** Uses the real libpam with service files in a temporary directory. {@code PamCases} tests {@code pam_unix} with real accounts. */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class MachinePasswordsTest {
    private static final String FROM = "192.0.2.7";
    private static final String PERMIT = "auth required pam_permit.so\naccount required pam_permit.so\n";

    @TempDir
    private Path directory;

    private MachinePasswords realm(String service) throws IOException {
        return realm(service, Duration.ofMinutes(2));
    }

    private MachinePasswords realm(String service, Duration timeout) throws IOException {
        Files.writeString(directory.resolve("quorate"), service);
        return new MachinePasswords(directory.resolve("data"), directory, timeout);
    }

    /** Returns a service whose authentication is a shell script, which reads the password from its input. */
    private String script(String commands) throws IOException {
        var file = Files.writeString(directory.resolve("script"), "cd " + directory + "\n" + commands + "\n");
        return "auth required pam_exec.so expose_authtok /bin/sh " + file + "\naccount required pam_permit.so\n";
    }

    @Test
    void modulesReceiveTheUserThePasswordAndTheAddress() throws Exception {
        var realm = realm(script("echo \"$PAM_SERVICE $PAM_USER $PAM_RHOST $(tr -d '\\0')\" >>seen"));
        assertThat(realm.authenticates("john.doe", "pässwort 🔑", "[::1]")).isTrue();
        assertThat(realm.authenticates("Ann@example.org", "a", "nowhere")).isTrue();
        assertThat(Files.readAllLines(directory.resolve("seen")))
                .containsExactly("quorate john.doe 0:0:0:0:0:0:0:1 pässwort 🔑", "quorate Ann@example.org  a");
    }

    @Test
    void aFailureIsNotDelayed() throws Exception {
        var realm = realm("auth optional pam_faildelay.so delay=1000000000\n" + script("exit 1"));
        assertThat(realm.authenticates("ann", "a", FROM)).isFalse();
    }

    @Test
    void whatPamCannotRepresentIsRefused() throws Exception {
        var realm = realm(PERMIT);
        assertThat(realm.authenticates("ann", "", FROM)).isFalse();
        assertThat(realm.authenticates("ann", "a\0b", FROM)).isFalse();
        assertThat(realm.authenticates("ann", "ä".repeat(257), FROM)).isFalse();
        assertThat(realm.authenticates("root\0ann", "a", FROM)).isFalse();
    }

    @Test
    void theAccountCheckAlsoAppliesToStoredPasswordsOfExistingAccounts() throws Exception {
        var realm = realm("auth required pam_permit.so\naccount required pam_deny.so\n");
        assertThat(realm.authenticates("root", "a", FROM)).isFalse();
        assertThat(realm.admits("root", FROM)).isFalse();
        assertThat(realm.admits("only.in.the.cluster", FROM)).isTrue();
        Files.delete(directory.resolve("quorate"));
        assertThat(realm.admits("root", FROM)).isTrue();
    }

    @Test
    void anOutdatedPasswordMattersOnlyIfItIsUsed() throws Exception {
        var realm = realm("auth required pam_permit.so\naccount required pam_debug.so acct=new_authtok_reqd\n");
        assertThat(realm.authenticates("root", "a", FROM)).isFalse();
        assertThat(realm.admits("root", FROM)).isTrue();
    }

    @Test
    void aBrokenServiceAdmitsNobody() throws Exception {
        var realm = realm("auth required pam_missing.so\n" + PERMIT);
        assertThatThrownBy(() -> realm.authenticates("ann", "a", FROM))
                .isInstanceOf(RealmException.class)
                .hasMessageContainingAll("Module is unknown", "correct /etc/pam.d/quorate");
        Files.delete(directory.resolve("quorate"));
        Files.createSymbolicLink(directory.resolve("quorate"), directory.resolve("missing"));
        assertThatThrownBy(() -> realm.admits("root", FROM)).hasMessageContaining("quorate cannot be read");
    }

    @Test
    void aModuleThatEndsItsProcessFailsOnlyThatLogin() throws Exception {
        var realm = realm(script("kill -KILL $PPID"));
        assertThatThrownBy(() -> realm.authenticates("ann", "a", FROM))
                .isInstanceOf(RealmException.class)
                .hasMessageContaining("exited with code 137 and no result");
    }

    @Test
    void aModuleThatHangsTimesOut() throws Exception {
        var realm = realm(script("exec sleep 600"), Duration.ofSeconds(1));
        assertThatThrownBy(() -> realm.authenticates("ann", "a", FROM))
                .isInstanceOf(RealmException.class)
                .hasMessageContaining("did not check ann within 1 s");
    }

    @Test
    void aWaitingLoginDoesNotBlockAnother() throws Exception {
        // Each script finishes only after the other has started.
        var realm = realm(script("if [ $PAM_USER = ann ]; then echo >pipe; else cat pipe; fi"));
        assertThat(new ProcessBuilder("mkfifo", directory + "/pipe").start().waitFor())
                .isZero();
        var first = new FutureTask<>(() -> realm.authenticates("ann", "a", FROM));
        Thread.startVirtualThread(first);
        assertThat(realm.authenticates("bob", "b", FROM)).isTrue();
        assertThat(first.get()).isTrue();
    }
}
