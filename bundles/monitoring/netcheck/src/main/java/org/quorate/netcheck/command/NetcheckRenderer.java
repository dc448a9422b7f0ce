package org.quorate.netcheck.command;

import java.util.Optional;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.ResultRenderer;

/** Renders the results of {@link NetcheckCommands} for the shell. */
@Component
public final class NetcheckRenderer implements ResultRenderer {
    @Override
    public Optional<String> render(Object result) {
        return result instanceof NetcheckResult netcheck
                ? Optional.of(netcheck.json() ? NetcheckJson.of(netcheck.report()) : NetcheckText.of(netcheck.report()))
                : Optional.empty();
    }
}
