package org.quorate.rest.guest;

import jakarta.ws.rs.PathParam;
import org.quorate.spi.rest.Field;

/** The parameters in the path of a guest. */
public final class GuestPath {
    @PathParam("node")
    @Field("node name")
    String node = "";

    @PathParam("vmid")
    @Field(value = "guest ID", least = 100, most = 999_999_999)
    long vmid;

    /** Returns the guest's ID. */
    public long vmid() {
        return vmid;
    }
}
