package org.quorate.config.cmap;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.gate.FunctionTests;

/** Reads the keys that corosync's clients and {@code corosync-cmapctl} see, for the health gate. */
@Component
public final class KeyMapTests implements FunctionTests {
    private final KeyMap map;

    /** Called by the component runtime. */
    @Activate
    public KeyMapTests(@Reference KeyMap map) {
        this.map = map;
    }

    @Override
    public void run(Round round) {
        round.probe("the cmap keys", () -> map.keys().isEmpty() ? Optional.of("there are none") : Optional.empty());
    }
}
