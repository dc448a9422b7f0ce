package __package__.rest;

import __package__.api.Appliance;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.rest.Allowed;

/** Serves {@code /api2/json/__name__}. Only nodes with the REST API install this bundle. */
@Component(service = StateResource.class)
@JakartarsResource
@Path("__name__")
public final class StateResource {
    /** The response. */
    public record State(String state) {}

    private final Appliance appliance;

    @Activate
    public StateResource(@Reference Appliance appliance) {
        this.appliance = appliance;
    }

    @GET
    @Allowed(value = "__Name__.Audit", path = "/")
    public State state() throws InterruptedException {
        return new State(appliance.state());
    }
}
