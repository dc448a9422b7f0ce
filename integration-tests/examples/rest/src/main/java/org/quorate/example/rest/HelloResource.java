package org.quorate.example.rest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /hello}. */
@Component(service = HelloResource.class)
@JakartarsResource
@Path("hello")
public final class HelloResource {
    /** Greets. */
    @GET
    @Allowed(Allowed.USERS)
    public String hello(
            @QueryParam("name") @Field(value = "whom to greet", pattern = "[A-Z][a-z]+", rule = "a name") String name) {
        return "Hello " + name;
    }
}
