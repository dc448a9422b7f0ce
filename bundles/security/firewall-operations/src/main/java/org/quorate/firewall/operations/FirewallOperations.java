package org.quorate.firewall.operations;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/**
 * The operations that the cluster, a node and a guest have in common.
 *
 * @param <T> the parameters that select the file
 */
public abstract class FirewallOperations<T> {
    static final String AUDIT = "$AUDIT";
    static final String MODIFY = "$MODIFY";
    static final String PLACE = "$PLACE";
    private static final String MOVE = "move the rule before the one that is now at this position, or to the end";

    /** The target of a provider that has only one file. */
    public record OnlyFile() {}

    abstract RuleFile file(T target);

    @Operation("List the paths below this one.")
    @Route("GET $ROUTE")
    @Allowed(value = "$INDEX", path = PLACE)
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

    @Operation("List the firewall rules of $OWNER, in their order.")
    @Route("GET $ROUTE/rules")
    @Command(value = "firewall $NOUN rule list $ID", view = "table")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Rule> rules(T target) {
        return file(target).rules();
    }

    @Operation(
            "Add a firewall rule for $OWNER.\nType and action are required. By default, the command enables the rule, and the route does not.")
    @Route("POST $ROUTE/rules")
    @Command(value = "firewall $NOUN rule add $ID {type} {action}", defaults = "enable=1")
    @Allowed(value = MODIFY, path = PLACE)
    public void add(
            T target, RuleFields rule, @Field("position of the new rule") @Default("0") int pos, DigestParameter digest)
            throws InterruptedException {
        file(target).add(pos, rule.values(), digest);
    }

    @Operation("Show a firewall rule of $OWNER.")
    @Route("GET $ROUTE/rules/{pos}")
    @Command("firewall $NOUN rule show $ID {pos}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Rule rule(T target, @Field("position of the rule, from 0") int pos) {
        return file(target).rule(pos);
    }

    @Operation("Change or move a firewall rule of $OWNER.")
    @Route("PUT $ROUTE/rules/{pos}")
    @Command("firewall $NOUN rule set $ID {pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void change(
            T target,
            @Field("position of the rule, from 0") int pos,
            RuleFields rule,
            @Field(value = MOVE, optional = true) @Nullable Integer moveto,
            UpdateParameters update)
            throws InterruptedException {
        file(target).change(pos, rule.values(), moveto, update);
    }

    @Operation("Remove a firewall rule of $OWNER.")
    @Route("DELETE $ROUTE/rules/{pos}")
    @Command("firewall $NOUN rule remove $ID {pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void remove(T target, @Field("position of the rule, from 0") int pos, DigestParameter digest)
            throws InterruptedException {
        file(target).remove(pos, digest);
    }

    @Operation("List the skipped or ineffective firewall lines of $OWNER.")
    @Route("GET $ROUTE/problems")
    @Command("firewall $NOUN problem list $ID")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.LineProblem> problems(T target) {
        return file(target).problems();
    }

    static ProgramResult table(List<FirewallReplies.Rule> result) {
        return FirewallReplies.table(result);
    }
}
