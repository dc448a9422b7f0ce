package org.quorate.pve.view;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig;

/**
 * The pools of {@code user.cfg}. Immutable.
 *
 * @param byGuest the name of the pool of each guest that has one
 */
public record Pools(SortedMap<String, Pool> byName, Map<Long, String> byGuest) {
    static Pools of(UserConfig users) {
        var pools = users.pools();
        var byGuest = new HashMap<Long, String>();
        pools.forEach((name, pool) -> pool.guests().forEach(guest -> byGuest.put(guest, name)));
        return new Pools(Collections.unmodifiableSortedMap(pools), Collections.unmodifiableMap(byGuest));
    }
}
