package com.example.deploy;

import org.osgi.service.component.annotations.Component;

/** A delayed component whose constructor throws. */
@Component(service = ThrowingComponent.class)
public final class ThrowingComponent {
    public ThrowingComponent() {
        throw new AssertionError("no licence");
    }
}
