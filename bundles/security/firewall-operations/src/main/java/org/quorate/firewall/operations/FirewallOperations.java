package org.quorate.firewall.operations;

import java.util.List;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;

/**
 * The operations that the cluster, a node and a guest have in common.
 *
 * @param <T> the parameters that select the file
 */
@Placeholders("RULES=$ROUTE/rules")
public abstract class FirewallOperations<T> extends RuleOperations<T> {
    /** The target of a provider that has only one file. */
    public record OnlyFile() {}

    FirewallOperations(ApiCompatibility compatibility) {
        super(compatibility);
    }

    @Operation("List the paths below this one.")
    @Route("GET $ROUTE")
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index(T target, Subpaths subpaths) {
        return subpaths.entries();
    }

    @Operation("Show the firewall options that are set for $OWNER.")
    @Route("GET $ROUTE/options")
    @Command("firewall $NOUN option show $ID")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Options options(T target) {
        return file(target).options();
    }

    @Operation("List the skipped or ineffective firewall lines of $OWNER.")
    @Route("GET $ROUTE/problems")
    @Command("firewall $NOUN problem list $ID")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.LineProblem> problems(T target) {
        return file(target).problems();
    }
}
