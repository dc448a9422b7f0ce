package com.example.deploy;

import java.util.concurrent.Semaphore;
import org.osgi.service.component.annotations.Component;

/** Never returns from its constructor, even if it is interrupted. */
@Component
public final class BlockedComponent {
    public BlockedComponent() {
        new Semaphore(0).acquireUninterruptibly();
    }
}
