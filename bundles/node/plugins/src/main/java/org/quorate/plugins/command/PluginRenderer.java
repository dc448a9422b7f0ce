package org.quorate.plugins.command;

import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;
import org.quorate.plugin.PluginStatus;
import org.quorate.plugins.local.UpdatedBundle;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.spi.command.Table;

/** Prints the result of {@code plugin:list} as a table, and that of {@code bundle:update} as a line. */
@Component
public final class PluginRenderer implements ResultRenderer {
    @Override
    public Optional<String> render(Object result) {
        if (result instanceof UpdatedBundle bundle) {
            return Optional.of(bundle + "\n");
        }
        return ResultRenderer.listOf(PluginStatus.class, result).map(rows -> {
            var table = new Table("Plugin", "Node", "Version", "State", "Source", "Detail");
            for (var row : rows) {
                table.row(Stream.of(
                                row.name(),
                                row.node(),
                                row.version().isEmpty() ? "-" : row.version(),
                                row.state(),
                                row.source(),
                                row.detail())
                        .map(Table::printable)
                        .toArray(String[]::new));
            }
            return table.toString();
        });
    }
}
