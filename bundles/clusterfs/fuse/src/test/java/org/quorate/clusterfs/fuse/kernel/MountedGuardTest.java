package org.quorate.clusterfs.fuse.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.support.MountTable;

/** The directory beneath the mount, on the real kernel. */
@Timeout(60)
@Tag("system")
class MountedGuardTest {
    @TempDir
    Path directory;

    @BeforeEach
    void needsPrivileges() throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/fuse")) && chattr("+i") == 0, "root, /dev/fuse and chattr +i");
        chattr("-i");
    }

    @AfterEach
    void cleanUp() throws Exception {
        MountPoint.locate(directory).detachRemains();
        chattr("-i");
    }

    @Test
    void writesFailUntilTheLastGuardIsClosed() throws IOException {
        try (var _ = protect()) {
            assertProtected();
            protect().close();
            assertProtected();
        }
        assertThat(Files.createFile(directory.resolve("f"))).exists();
    }

    @Test
    void theDeadMountOfPmxcfsIsDetachedAndTheDirectoryIsProtectedBeforeThat() throws Exception {
        try (var device = FuseDevice.open()) {
            String options = "fd=" + device.descriptor() + ",rootmode=40000,user_id=0,group_id=0,allow_other";
            assertThat(MountCalls.mount("/dev/fuse", directory.toString(), "fuse", 0, options))
                    .isZero();
        }
        try (var _ = protect()) {
            assertThat(MountTable.OWN.typesAt(directory)).containsExactly("fuse");
            MountPoint.prepare(directory);
            assertThat(MountTable.OWN.typesAt(directory)).isEmpty();
            assertProtected();
        }
    }

    @Test
    void theFlagOfTheAdministratorStays() throws Exception {
        MountMark.RELEASED.writeTo(directory);
        chattr("+i");
        protect().close();
        assertProtected();
    }

    @Test
    void aFlagThatSurvivedAPowerFailureIsClearedByTheNextStop() throws Exception {
        MountMark.GUARDED.writeTo(directory);
        assumeTrue(MountMark.of(directory) == MountMark.GUARDED, "extended attributes");
        chattr("+i");
        protect().close();
        assertThat(Files.createFile(directory.resolve("f"))).exists();
    }

    @Test
    void anUnknownDirectoryWithFilesIsNotTouched() throws IOException {
        var precious = Files.createFile(directory.resolve("precious"));
        assertThat(MountGuard.protect(directory)).isEmpty();
        assertThat(MountMark.of(directory)).isEqualTo(MountMark.NONE);
        Files.delete(precious);
    }

    @Test
    void strayFilesInAFormerMountPointAreReportedAndKept() throws Exception {
        protect().close();
        assumeTrue(MountMark.of(directory) == MountMark.RELEASED, "extended attributes");
        var stray = Files.writeString(directory.resolve("stray"), "content");
        var log = new ArrayList<String>();
        var logger = Logger.getLogger(MountPoint.class.getName());
        logger.setFilter(record -> !log.add(new SimpleFormatter().formatMessage(record)));
        try (var _ = protect();
                var device = FuseDevice.open()) {
            assertProtected();
            MountPoint.prepare(directory).mount(device);
        } finally {
            logger.setFilter(null);
        }
        MountPoint.locate(directory).detachRemains();
        assertThat(log).singleElement().asString().contains("(stray)", "stop the node and move them away");
        assertThat(stray).hasContent("content");
    }

    private MountGuard protect() {
        return MountGuard.protect(directory).orElseThrow();
    }

    private void assertProtected() {
        assertThatThrownBy(() -> Files.createFile(directory.resolve("new"))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> Files.createDirectory(directory.resolve("new")))
                .isInstanceOf(IOException.class);
    }

    /** Waits for the lock, which the background process of a closed guard may still hold. */
    private int chattr(String change) throws IOException, InterruptedException {
        return new ProcessBuilder("flock", directory.toString(), "chattr", change, directory.toString())
                .start()
                .waitFor();
    }
}
