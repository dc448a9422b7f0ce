package org.quorate.guest.operations;

import org.quorate.access.Caller;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Field;

/** The guest that a call names, and who calls. */
public record Target(
        OperationContext context, @Field("guest ID") Vmid vmid) {
    long id() {
        return vmid.value();
    }

    Caller caller() {
        return context.caller();
    }
}
