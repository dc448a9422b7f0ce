package org.quorate.node.runtime.feature;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.runtime.demand.StartAnnouncement;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Lists, enables and disables the features of this node. */
@Component(service = FeatureCommands.class)
@GogoCommand(
        scope = "feature",
        function = {"list", "enable", "disable"})
public final class FeatureCommands {
    private final FeatureChanges changes;

    /** A feature. Its state is {@code enabled}, {@code disabled}, or {@code unavailable} with the options of this node. */
    public record FeatureState(String name, String state, List<String> requires, String description) {}

    /** Creates the commands. */
    @Activate
    public FeatureCommands(
            BundleContext context, @Reference Demands demands, @Reference StartAnnouncement announcement) {
        this.changes = new FeatureChanges(context, demands, announcement::publish);
    }

    /** Returns a table, and a list of {@link FeatureState} for {@code json}. */
    @Descriptor("Lists the features and their state on this node")
    public ProgramResult list() throws CommandFailedException {
        var states = new ArrayList<FeatureState>();
        var table = new Table("Feature", "State", "Requires", "Description");
        try {
            var selection = changes.selection();
            for (var feature : selection.index().features().values()) {
                var name = feature.name();
                var state = FeatureBundles.running().contains(name)
                        ? "enabled"
                        : selection.obstacle(name).isPresent() ? "unavailable" : "disabled";
                states.add(new FeatureState(name, state, feature.requires(), feature.description()));
                table.row(name, state, String.join(",", feature.requires()), feature.description());
            }
        } catch (FeatureException e) {
            throw new CommandFailedException("feature:list: " + e.getMessage());
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), states);
    }

    /** Returns the features that were added. */
    @Descriptor("Enables features and those that they require on this node, now and at each start")
    @Audited
    public ProgramResult enable(@Descriptor("names, as feature:list shows them") String[] features)
            throws CommandFailedException {
        var names = names("enable", features);
        return change("enable", () -> changes.enable(names));
    }

    /** Returns the features that were removed. */
    @Descriptor("Disables features on this node, now and at each start, unless they are in use")
    @Audited
    public ProgramResult disable(@Descriptor("names, as feature:list shows them") String[] features)
            throws CommandFailedException {
        var names = names("disable", features);
        return change("disable", () -> changes.disable(names));
    }

    private static List<String> names(String verb, String[] arguments) throws CommandFailedException {
        if (arguments.length == 0 || arguments[0].startsWith("-")) {
            throw new CommandFailedException("usage: feature:" + verb + " NAME...; feature:list shows the names");
        }
        return Arrays.asList(String.join(",", arguments).split(",", -1));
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
            if (verb.equals("enable")) {
                text += FeatureBundles.slowTransfers(changed)
                        .map(warning -> "\nwarning: " + warning)
                        .orElse("");
            }
            return ProgramResult.of(ProgramResult.OK, text + "\n", changed);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw new CommandFailedException(command
                    + cause.getMessage()
                    + (cause instanceof FeatureException ? "" : "; see bundle:list and the node's log"));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(command + "interrupted; the change continues, see feature:list");
        }
    }
}
