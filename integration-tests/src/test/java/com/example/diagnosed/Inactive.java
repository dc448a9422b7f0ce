package com.example.diagnosed;

import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** A component that fails and one that waits. */
public final class Inactive {
    private Inactive() {}

    @Component(service = Failing.class, immediate = true)
    @GogoCommand(scope = "example", function = "never")
    public static final class Failing {
        @Activate
        public Failing() {
            throw new IllegalStateException("no licence");
        }
    }

    @Component
    public static final class Waiting {
        @Activate
        public Waiting(@Reference(target = "(vendor=none)") Runnable missing) {}
    }
}
