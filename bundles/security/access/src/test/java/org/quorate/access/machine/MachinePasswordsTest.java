package org.quorate.access.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Realm;
import org.quorate.spi.access.RealmException;

class MachinePasswordsTest {
    private static final Realm PAM = new Realm("pam", "pam", Map.of());

    @TempDir
    private Path folder;

    /** It has the words and the answers of the real one: the password ends with a zero, and 7 is PAM's refusal. */
    @Test
    void thePasswordGoesToTheProgramByItsInputOnly() throws Exception {
        var program = folder.resolve("check");
        Files.writeString(program, """
                #!/bin/sh
                [ "$*" = "ann nonull" ] && [ "$(od -An -c | tr -d ' \\n')" = 'a\\0' ] || exit 7
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        var passwords = new MachinePasswords(program);
        assertThat(passwords.isRight(PAM, "ann", "a")).isTrue();
        assertThat(passwords.isRight(PAM, "ann", "b")).isFalse();
        assertThat(passwords.isRight(PAM, "bob", "a")).isFalse();
        assertThat(passwords.isRight(PAM, "-ann", "a")).isFalse();
        assertThat(passwords.isRight(PAM, "ann", "")).isFalse();
        assertThat(passwords.isRight(PAM, "ann", "a\0")).isFalse();
    }

    /** More than a pipe holds, so that it is surely still being written when the program ends. */
    @Test
    void aProgramThatDoesNotWaitForThePasswordHasAnsweredAllTheSame() throws Exception {
        var program = folder.resolve("check");
        Files.writeString(program, "#!/bin/sh\nexit 7\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        assertThat(new MachinePasswords(program).isRight(PAM, "ann", "a".repeat(1_000_000)))
                .isFalse();
    }

    @Test
    void aMachineWithoutTheProgramSaysSo() {
        assertThatThrownBy(() -> new MachinePasswords(folder.resolve("none")).isRight(PAM, "ann", "a"))
                .isInstanceOf(RealmException.class)
                .hasMessageContaining("none is missing");
    }
}
