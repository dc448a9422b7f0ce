package org.quorate.storage.drbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Recorded;
import org.quorate.storage.drbd.core.Step;

/** The programs are scripts that print recorded output. */
class LocalDrbdTest {
    private static final Recorded SPLIT = Recorded.of("dual-primary-disconnected.b");

    @TempDir
    Path root;

    @BeforeEach
    void install() throws IOException {
        Files.createFile(Files.createDirectory(root.resolve("proc")).resolve("drbd"));
        Files.createDirectory(root.resolve("sbin"));
        program("drbdsetup", "printf '" + SPLIT.status() + "'");
        program("drbdadm", """
                case "$*" in
                sh-resources) echo r0 r1 ;;
                'get-gi r0/0') echo %s ;;
                '--dry-run up r0') echo drbdsetup-84 connect r0 --protocol=C --allow-two-primaries=yes ;;
                *)
                    echo 'r0: Failure: (102) Local address(port) already in use.' >&2
                    echo "Command 'drbdsetup-84 connect r0 --shared-secret=swordfish' terminated with exit code 10" >&2
                    exit 10
                esac
                """.formatted(SPLIT.generation()));
    }

    @Test
    void listsStartedAndStoppedResources() throws Exception {
        assertThat(new LocalDrbd(root).copies()).containsExactly(SPLIT.copy(), Copy.down("r1"));
    }

    @Test
    void listsNothingWithoutTheKernelModule() throws Exception {
        Files.delete(root.resolve("proc/drbd"));

        assertThat(new LocalDrbd(root).copies()).isEmpty();
    }

    @Test
    void inspectsAResourceInOneSessionAtATime() throws Exception {
        var drbd = new LocalDrbd(root);
        drbd.open("r0").close();
        try (var session = drbd.open("r0")) {
            assertThat(session.inspect()).isEqualTo(SPLIT.idle());
            assertThatIOException()
                    .isThrownBy(() -> drbd.open("r0"))
                    .withMessageContaining("another 'quorate drbd resolve'");
        }
    }

    @Test
    void aFailedStepHasDrbdsMessageButNotTheSharedSecret() throws Exception {
        try (var session = new LocalDrbd(root).open("r0")) {
            assertThatIOException()
                    .isThrownBy(() -> session.run(new Step("n1", Step.Action.CONNECT, "r0")))
                    .withMessage("'drbdadm connect r0' exited with code 10: r0: Failure: (102) Local address(port)"
                            + " already in use.");
        }
    }

    @Test
    void unknownOutputIsAnError() throws Exception {
        program("drbdsetup", "echo r0");

        assertThatIOException().isThrownBy(new LocalDrbd(root)::copies).withMessageContaining("found no role in 'r0'");
    }

    private void program(String name, String script) throws IOException {
        var file = Files.writeString(root.resolve("sbin").resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
