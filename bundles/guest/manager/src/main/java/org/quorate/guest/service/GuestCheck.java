package org.quorate.guest.service;

import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.health.HealthCheck;

/** Reports guests that this node cannot run, guests that have halted, and processes whose guest belongs to another node. */
@Component(property = HealthCheck.NAME + "=guests")
@OnDemand(Subsystem.GUESTS)
public final class GuestCheck implements HealthCheck {
    private final LocalGuests guests;

    /** Reads the results of the monitor. */
    @Activate
    public GuestCheck(@Reference LocalGuests guests) {
        this.guests = guests;
    }

    @Override
    public List<Finding> check() {
        return guests.findings();
    }
}
