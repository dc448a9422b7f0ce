package org.quorate.quorum.votequorum;

import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.quorum.advice.QuorumAdvisor;

/** Supplies the launcher's warning for SIGTERM, or an empty text. It has a JDK type, because the launcher shares no classes with bundles. */
@Component(property = "quorate.probe=stop-warning")
public final class StopWarning implements Supplier<String> {
    private final QuorumAdvisor advisor;

    /** Creates the probe. */
    @Activate
    public StopWarning(@Reference QuorumAdvisor advisor) {
        this.advisor = advisor;
    }

    @Override
    public String get() {
        var impact = advisor.ofStopping();
        return impact.dangerous() ? String.join(" ", impact.lines()) : "";
    }
}
