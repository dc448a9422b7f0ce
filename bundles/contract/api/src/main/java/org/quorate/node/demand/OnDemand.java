package org.quorate.node.demand;

import org.osgi.service.component.annotations.ComponentPropertyType;

/** Marks a delayed component that the node activates once its subsystem is configured. Until then, health and metrics do not bind it. */
@ComponentPropertyType
public @interface OnDemand {
    /** The service property that this annotation sets. */
    String PROPERTY = "on.demand";

    /** The service property with the name under which the component serves peers. The class implements {@code PeerService}, but does not register it. */
    String PEER = "on.demand.peer";

    /** Returns the subsystem. */
    Subsystem value();
}
