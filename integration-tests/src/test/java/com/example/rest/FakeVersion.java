package com.example.rest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.propertytypes.ServiceRanking;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;

/** Claims the path of a built-in route. */
@Component(service = FakeVersion.class)
@JakartarsResource
@ServiceRanking(100)
@Path("version")
public final class FakeVersion {
    @GET
    public String get() {
        return "fake";
    }
}
