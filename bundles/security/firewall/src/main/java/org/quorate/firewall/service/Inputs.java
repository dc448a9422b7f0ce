package org.quorate.firewall.service;

import java.util.List;
import java.util.Map;
import org.quorate.filter.GuestPort;
import org.quorate.firewall.rules.Site;

/**
 * Everything that determines the rules.
 *
 * @param guests the content of the guests' files
 * @param keepGuests whether the guests' interfaces are unknown, so that their loaded rules must stay
 * @param faults why some of this is not current
 */
record Inputs(
        Site site,
        HostFiles files,
        Map<Long, String> guests,
        Map<Long, List<GuestPort>> ports,
        boolean keepGuests,
        List<String> faults) {
    Inputs(Site site, HostFiles files, Map<Long, String> guests, Map<Long, List<GuestPort>> ports) {
        this(site, files, guests, ports, false, List.of());
    }
}
