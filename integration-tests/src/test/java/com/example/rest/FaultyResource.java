package com.example.rest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.rest.Field;

/** Behaves as its path says. */
@Component(service = FaultyResource.class)
@JakartarsResource
@Path("cluster/faulty")
public final class FaultyResource {
    public record Visitor(String user, boolean known) {}

    @GET
    @Path("{behavior}")
    public List<Visitor> get(
            @PathParam("behavior") @Field("what to do") String behavior, @Context SecurityContext caller) {
        switch (behavior) {
            case "error" -> throw new NoClassDefFoundError("com/example/Missing");
            case "missing" -> throw new NotFoundException();
            case "block" -> new Semaphore(0).acquireUninterruptibly();
            default -> {}
        }
        return behavior.equals("null")
                ? null
                : List.of(new Visitor(caller.getUserPrincipal().getName(), true));
    }
}
