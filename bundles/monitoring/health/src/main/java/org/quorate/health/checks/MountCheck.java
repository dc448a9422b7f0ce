package org.quorate.health.checks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Health;
import org.quorate.health.Severity;
import org.quorate.node.NodeHome;
import org.quorate.spi.health.HealthCheck;

/** Checks that the kernel has the mount that the node was started with. */
@Component(property = {HealthCheck.NAME + "=mount", HealthCheck.TAGS + "=" + Health.READY})
public final class MountCheck implements HealthCheck {
    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    private final Optional<Path> mount;

    /** Creates the check. */
    @Activate
    public MountCheck(@Reference NodeHome home) {
        this.mount = home.mount().map(path -> path.toAbsolutePath().normalize());
    }

    @Override
    public List<Finding> check() {
        return mount.filter(path -> !isMounted(path))
                .map(
                        path -> List.of(
                                Finding.ofNode(
                                        Severity.CRITICAL,
                                        "the cluster file system is not mounted at " + path,
                                        "the node's log has the reason, such as another mount, files in the directory or missing FUSE; the node retries by itself")))
                .orElse(List.of());
    }

    private static boolean isMounted(Path path) {
        try {
            var table = new String(Files.readAllBytes(MOUNTS), UTF_8);
            // The second attempt is for symbolic links. It is avoided where possible, because it accesses the mount.
            return lists(table, path) || lists(table, path.toRealPath());
        } catch (IOException _) {
            return false; // the directory is missing, or the mount is dead
        }
    }

    /** Returns whether a table in the format of fstab(5) has a mount of Quorate at the path. */
    static boolean lists(String table, Path path) {
        var escaped = path.toString()
                .replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012");
        return table.contains(" " + escaped + " fuse.quorate ");
    }
}
