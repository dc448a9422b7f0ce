package org.quorate.integration.site;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.integration.packages.Debian;

@Tag("system")
@Tag("safety")
class SiteBackupTest extends OnSite {
    /** {@link GuestMatrixTest} does the same with other hardware. */
    @Test
    void theBackupOfTheWizardsWritingGuestHoldsAPrefixOfItsWrites() {
        new Ordeal(site, List.of(Hardware.wizard(Debian.selected()))).runLiveBackups();
        n1.run("qm stop 100; qm destroy 100");
    }
}
