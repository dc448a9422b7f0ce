package org.quorate.rest.terminal;

import jakarta.ws.rs.PathParam;
import org.quorate.spi.rest.Field;

/** The parameters in the path of a terminal session. */
public final class SessionPath {
    @PathParam("node")
    @Field("node name")
    String node = "";

    @PathParam("id")
    @Field(value = "session ID", longest = 36)
    String id = "";
}
