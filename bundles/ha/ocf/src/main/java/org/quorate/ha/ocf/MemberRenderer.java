package org.quorate.ha.ocf;

import java.util.Optional;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.spi.command.Table;

/** Renders the result of {@link MemberCommands} for the shell. */
@Component
public final class MemberRenderer implements ResultRenderer {
    @Override
    public Optional<String> render(Object result) {
        return ResultRenderer.listOf(MemberCommands.Member.class, result).map(members -> {
            var table = new Table("Service", "Member", "Agent", "Node", "State");
            members.forEach(row -> table.row(
                    row.service(),
                    row.member(),
                    Table.printable(row.agent()),
                    Table.printable(row.node()),
                    Table.printable(row.state())));
            return table.toString();
        });
    }
}
