package org.quorate.cluster.operations;

import org.osgi.framework.BundleContext;
import org.osgi.framework.Version;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** Reports the API level, from which clients of Proxmox VE decide which parameters to send. */
@Component
public final class VersionOperations implements OperationProvider {
    private static final Version API_LEVEL = new Version(9, 1, 0);

    private final Version product;
    private final ApiCompatibility compatibility;

    /** The API level, which {@code release} has without the patch level, and the version of Quorate. */
    public record Versions(String version, String release, String repoid, String quorate) implements Reply {}

    /** Creates the operation. */
    @Activate
    public VersionOperations(BundleContext context, @Reference ApiCompatibility compatibility) {
        this(context.getBundle().getVersion(), compatibility);
    }

    VersionOperations(Version bundle, ApiCompatibility compatibility) {
        product = new Version(bundle.getMajor(), bundle.getMinor(), bundle.getMicro());
        this.compatibility = compatibility;
    }

    @Operation("Show the Proxmox VE API level and the version of Quorate on this node.")
    @Route("GET /version")
    @Route("GET /nodes/{node}/version")
    @Command("node version")
    @Allowed(Allowed.USERS)
    public Versions version() {
        var level = compatibility.isLegacy() ? product : API_LEVEL;
        return new Versions(level.toString(), level.getMajor() + "." + level.getMinor(), "quorate", product.toString());
    }
}
