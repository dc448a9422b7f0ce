package org.quorate.health.checks;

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
import org.quorate.support.MountTable;

/** Checks that the kernel has the mount that the node was started with. */
@Component(property = {HealthCheck.NAME + "=mount", HealthCheck.TAGS + "=" + Health.READY})
public final class MountCheck implements HealthCheck {
    private final Optional<Path> mount;

    /** Creates the check. */
    @Activate
    public MountCheck(@Reference NodeHome home) {
        this.mount = home.mount().map(path -> path.toAbsolutePath().normalize());
    }

    @Override
    public List<Finding> check() {
        return mount.filter(path -> !MountTable.OWN.hasQuorateAt(path))
                .map(
                        path -> List.of(
                                Finding.ofNode(
                                        Severity.CRITICAL,
                                        "the cluster file system is not mounted at " + path,
                                        "the node's log has the reason, such as another mount, files in the directory or missing FUSE; the node retries by itself")))
                .orElse(List.of());
    }
}
