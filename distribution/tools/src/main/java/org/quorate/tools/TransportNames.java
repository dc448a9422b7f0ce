package org.quorate.tools;

import java.util.Iterator;
import org.quorate.launcher.Transports;

/** Lists the values of {@code --transport} for help and completion. */
public final class TransportNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
        return Transports.NAMES.iterator();
    }
}
