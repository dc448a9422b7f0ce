package org.quorate.config.replicated;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Remembers the corosync.conf with which this node removes itself, so that the node does not reject that file as an error. Thread safe. */
@Component(service = OwnRemoval.class)
public final class OwnRemoval {
    private volatile String text = "";

    /** Called by the component runtime. */
    @Activate
    public OwnRemoval() {}

    void expect(String next) {
        text = next;
    }

    boolean isExpected(String seen) {
        return seen.equals(text);
    }
}
