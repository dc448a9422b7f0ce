package org.quorate.firewall.operations;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.ApiCompatibility;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/**
 * The operations on a list of rules.
 *
 * @param <T> the parameters that select the list
 */
public abstract class RuleOperations<T> {
    static final String AUDIT = "$AUDIT";
    static final String MODIFY = "$MODIFY";
    static final String PLACE = "$PLACE";
    private static final String MOVE = "move the rule before the one that is now at this position, or to the end";

    private final ApiCompatibility compatibility;

    RuleOperations(ApiCompatibility compatibility) {
        this.compatibility = compatibility;
    }

    abstract RuleFile file(T target);

    @Operation("List the firewall rules of $OWNER, in their order.")
    @Route("GET $RULES")
    @Command(value = "firewall $NOUN rule list $ID", view = "table")
    @Allowed(value = AUDIT, path = PLACE)
    public List<FirewallReplies.Rule> rules(T target) {
        return file(target).rules();
    }

    @Operation(
            "Add a firewall rule for $OWNER.\nType and action are required. By default, the command enables the rule, and the route does not.")
    @Route("POST $RULES")
    @Command(value = "firewall $NOUN rule add $ID {type} {action}", defaults = "enable=1", fixed = "pos")
    @Allowed(value = MODIFY, path = PLACE)
    public void add(
            T target,
            RuleFields rule,
            @Field("position of the new rule (default: 0)") Optional<Integer> position,
            @Field("ignored, as in Proxmox VE; use position") Optional<Integer> pos,
            DigestParameter digest)
            throws InterruptedException {
        // Clients of Proxmox VE send pos, expect the rule at 0, and then move it.
        int place = position.or(() -> pos.filter(_ -> compatibility.isLegacy())).orElse(0);
        file(target).add(place, rule.values(), digest);
    }

    @Operation("Show a firewall rule of $OWNER.")
    @Route("GET $RULES/{pos}")
    @Command("firewall $NOUN rule show $ID {pos}")
    @Allowed(value = AUDIT, path = PLACE)
    public FirewallReplies.Rule rule(T target, @Field("position of the rule, from 0") int pos) {
        return file(target).rule(pos);
    }

    @Operation("Change or move a firewall rule of $OWNER.")
    @Route("PUT $RULES/{pos}")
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
    @Route("DELETE $RULES/{pos}")
    @Command("firewall $NOUN rule remove $ID {pos}")
    @Allowed(value = MODIFY, path = PLACE)
    public void remove(T target, @Field("position of the rule, from 0") int pos, DigestParameter digest)
            throws InterruptedException {
        file(target).remove(pos, digest);
    }

    static ProgramResult table(List<FirewallReplies.Rule> result) {
        return FirewallReplies.table(result);
    }
}
