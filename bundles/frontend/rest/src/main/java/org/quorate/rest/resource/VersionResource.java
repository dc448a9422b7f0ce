package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.osgi.framework.FrameworkUtil;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /version}. */
@Component(service = VersionResource.class)
@JakartarsResource
@Path("version")
public final class VersionResource {
    /** The version of Quorate; {@code release} omits the patch level. */
    public record Version(String version, String release, String repoid) implements Reply {}

    /** Returns the version of Quorate. */
    @GET
    @Allowed(Allowed.USERS)
    public Version version() {
        return ofThisSoftware();
    }

    static Version ofThisSoftware() {
        var version = FrameworkUtil.getBundle(VersionResource.class).getVersion();
        var release = version.getMajor() + "." + version.getMinor();
        return new Version(release + "." + version.getMicro(), release, "quorate");
    }
}
