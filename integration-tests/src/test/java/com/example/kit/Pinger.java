package com.example.kit;

import org.osgi.service.component.annotations.Component;

/** A plugin that resolves on a node without the REST API. */
@Component(
        service = Pinger.class,
        property = {"osgi.command.scope=pinger", "osgi.command.function=ping"})
public final class Pinger {
    public String ping() {
        return "pong";
    }
}
