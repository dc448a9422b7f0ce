package com.example.rest;

import org.osgi.service.component.annotations.Component;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;

/** Declares a route that Quorate has. */
@Component
public final class SecondVersion implements OperationProvider {
    @Operation("Show another version.")
    @Route("GET /version")
    public String version() {
        return "other";
    }
}
