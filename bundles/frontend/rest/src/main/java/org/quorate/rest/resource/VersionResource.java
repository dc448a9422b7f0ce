package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.Map;
import org.osgi.framework.FrameworkUtil;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.rest.Allowed;

/** {@code /version}. */
@Component(service = VersionResource.class)
@JakartarsResource
@Path("version")
public final class VersionResource {
    /** That of this software. */
    @GET
    @Allowed(Allowed.USERS)
    public Map<String, Object> version() {
        return ofThisSoftware();
    }

    static Map<String, Object> ofThisSoftware() {
        var version = FrameworkUtil.getBundle(VersionResource.class).getVersion();
        return Map.of(
                "version", version.getMajor() + "." + version.getMinor() + "." + version.getMicro(),
                "release", version.getMajor() + "." + version.getMinor(),
                "repoid", "quorate");
    }
}
