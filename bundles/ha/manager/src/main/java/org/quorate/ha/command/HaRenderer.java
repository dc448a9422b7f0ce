package org.quorate.ha.command;

import java.util.Optional;
import org.osgi.service.component.annotations.Component;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceType;
import org.quorate.spi.command.ResultRenderer;

/** Renders the results of {@link HaStatusOperations} for the shell. */
@Component
public final class HaRenderer implements ResultRenderer {
    @Override
    public Optional<String> render(Object result) {
        return result instanceof HaStatus status
                ? Optional.of(HaText.status(status))
                : ResultRenderer.listOf(ServiceType.class, result).map(HaText::types);
    }
}
