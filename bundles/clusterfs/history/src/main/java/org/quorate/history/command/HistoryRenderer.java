package org.quorate.history.command;

import java.util.Optional;
import org.osgi.service.component.annotations.Component;
import org.quorate.history.Difference;
import org.quorate.history.Restored;
import org.quorate.history.Snapshot;
import org.quorate.history.TreeChange;
import org.quorate.spi.command.ResultRenderer;

/** Renders the results of {@link HistoryOperations} for the shell. */
@Component
public final class HistoryRenderer implements ResultRenderer {
    @Override
    public Optional<String> render(Object result) {
        return result instanceof Restored restored
                ? Optional.of(HistoryText.restored(restored))
                : ResultRenderer.listOf(TreeChange.class, result)
                        .map(HistoryText::changes)
                        .or(() ->
                                ResultRenderer.listOf(Difference.class, result).map(HistoryText::differences))
                        .or(() -> ResultRenderer.listOf(Snapshot.class, result).map(HistoryText::snapshots));
    }
}
