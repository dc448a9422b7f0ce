package com.example.rest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;

/** Has two methods for one route, so that Jersey cannot build an application with it. */
@Component(service = AmbiguousResource.class)
@JakartarsResource
@Path("cluster/ambiguous")
public final class AmbiguousResource {
    @GET
    public String first() {
        return "first";
    }

    @GET
    public String second() {
        return "second";
    }
}
