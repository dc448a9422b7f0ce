package com.example.kit;

import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** A plugin with a shell command and a REST route. */
@Component(
        service = Greeter.class,
        property = {"osgi.command.scope=greeter", "osgi.command.function=greet", "osgi.jakartars.resource:Boolean=true"
        })
@Path("greeter")
public final class Greeter {
    @GET
    @Allowed(Allowed.USERS)
    public String greet() {
        return "hello";
    }

    @POST
    @Allowed(Allowed.USERS)
    public String echo(@FormParam("text") @Field("any text") String text) {
        return text;
    }
}
