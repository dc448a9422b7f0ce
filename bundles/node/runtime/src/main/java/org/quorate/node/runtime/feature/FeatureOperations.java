package org.quorate.node.runtime.feature;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.runtime.demand.StartAnnouncement;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;

/** Lists, enables and disables the features of this node. */
@Component
public final class FeatureOperations implements OperationProvider {
    private final FeatureChanges changes;
    private final FeatureBundles bundles;

    /** A feature. Its state is {@code enabled}, {@code disabled}, or {@code unavailable} with the options of this node. */
    public record FeatureState(String name, String state, List<String> requires, String description) {}

    /** Creates the commands. */
    @Activate
    public FeatureOperations(
            BundleContext context, @Reference Demands demands, @Reference StartAnnouncement announcement) {
        this.bundles = new FeatureBundles(context);
        this.changes = new FeatureChanges(context, demands, announcement::publish);
    }

    @Operation("List the features and products, and their state on this node.")
    @Command("feature list")
    @ReadOnly
    public ProgramResult list() throws FeatureException {
        var states = new ArrayList<FeatureState>();
        var table = new Table("Feature", "State", "Requires", "Description");
        var selection = changes.selection();
        for (var feature : selection.index().features().values()) {
            var name = feature.name();
            var state = FeatureBundles.running().contains(name)
                    ? "enabled"
                    : selection.obstacle(name).isPresent() ? "unavailable" : "disabled";
            states.add(new FeatureState(name, state, feature.requires(), feature.description()));
            table.row(name, state, String.join(",", feature.requires()), feature.description());
        }
        bundles.products().forEach((name, head) -> {
            var state = head.getState() == Bundle.ACTIVE ? "enabled" : "disabled";
            var description = (head.getHeaders("").get(Constants.BUNDLE_DESCRIPTION) + " (product " + head.getVersion()
                            + ")")
                    .strip();
            states.add(new FeatureState(name, state, List.of("plugins"), description));
            table.row(name, state, "plugins", description);
        });
        return ProgramResult.of(ProgramResult.OK, table.toString(), states);
    }

    @Operation("Enable features and those that they require on this node, now and at each start.")
    @Command("feature enable {feature...}")
    public ProgramResult enable(@Field("names, as 'quorate feature list' shows them") @Lenient List<String> feature)
            throws CommandFailedException {
        return change("enable", () -> changes.enable(names(feature)));
    }

    @Operation("Disable features on this node, now and at each start, unless they are in use.")
    @Command("feature disable {feature...}")
    public ProgramResult disable(@Field("names, as 'quorate feature list' shows them") @Lenient List<String> feature)
            throws CommandFailedException {
        return change("disable", () -> changes.disable(names(feature)));
    }

    private List<String> names(List<String> arguments) throws FeatureException {
        var names = Arrays.asList(String.join(",", arguments).split(",", -1));
        for (var name : names) {
            if (bundles.products().containsKey(name)) {
                throw new FeatureException(
                        name + " is a product; change it with 'quorate plugin install' or 'quorate plugin remove'");
            }
        }
        return names;
    }

    private static ProgramResult change(String verb, Callable<Set<String>> change) throws CommandFailedException {
        var command = "feature:" + verb + ": ";
        var task = new FutureTask<>(() -> {
            NodeStart.awaitServers();
            return change.call();
        });
        // The change must outlive the session, and the threads of the new bundles must not inherit the session's
        // streams.
        Thread.ofPlatform()
                .name("quorate-feature-" + verb)
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(task);
        try {
            var changed = List.copyOf(task.get());
            var text = changed.isEmpty() ? "already " + verb + "d" : verb + "d " + String.join(", ", changed);
            return ProgramResult.of(ProgramResult.OK, text + "\n", changed);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw new CommandFailedException(command
                    + cause.getMessage()
                    + (cause instanceof FeatureException ? "" : "; see 'quorate bundle list' and the node's log"));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(command + "interrupted; the change continues, see 'quorate feature list'");
        }
    }
}
