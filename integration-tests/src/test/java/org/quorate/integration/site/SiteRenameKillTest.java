package org.quorate.integration.site;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills nodes at the steps of a rename up to the change of corosync.conf. */
@Tag("system")
@Tag("safety")
class SiteRenameKillTest extends OnRenamedSite {
    @Test
    void aKillAtAnyStepEndsInTheNewState() {
        // While HA is armed, a kill is an ordinary failure, which it fences after the configured delay.
        killAt("prepared", Duration.ofMinutes(5), n3, "[ -e %s/prepared ] || %s".formatted(RECORD, CONFIGURED));
        killAt("configured", Duration.ofSeconds(2), n3, CONFIGURED);
        killAt("committed", Duration.ofSeconds(2), n3, "[ -e %s/committed ]".formatted(RECORD));
    }
}
