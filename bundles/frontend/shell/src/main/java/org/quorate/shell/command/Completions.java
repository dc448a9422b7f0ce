package org.quorate.shell.command;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.logging.LogManager;
import org.apache.felix.gogo.jline.Shell;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jline.reader.Candidate;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.shell.result.CommandHelp;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** What an argument that is being typed may become; {@code gosh_profile} says for which command. */
@Component(service = Completions.class)
@GogoCommand(
        scope = "quorate",
        function = {"__tree", "__bundles", "__loggers", "__commands"})
public final class Completions {
    private final BundleContext context;
    private final Services services;

    /** Knows the bundles of its framework. */
    @Activate
    public Completions(BundleContext context) {
        this.services = new Services(context);
        this.context = context;
    }

    /** Paths of the tree; a directory invites to go on. */
    public List<Candidate> __tree(CommandSession session) {
        var current = services.find(ClusterTree.class).orElse(null);
        String typed = Shell.getParsedLine(session).word();
        String folder = typed.substring(0, typed.lastIndexOf('/') + 1);
        if (current == null) {
            return List.of();
        }
        try {
            String path = folder.replaceAll("^/+|/+$", "");
            return current.list(current.entry(path).inode()).stream()
                    .map(child -> candidate(folder, child))
                    .toList();
        } catch (TreeException _) {
            return List.of(); // nothing there to complete
        }
    }

    /** Symbolic names. */
    public List<String> __bundles() {
        return Arrays.stream(context.getBundles()).map(Bundle::getSymbolicName).toList();
    }

    /** All that exist. */
    public List<String> __loggers() {
        return Collections.list(LogManager.getLogManager().getLoggerNames());
    }

    /** Returns the commands with their descriptions. Bundles that wait for lazy activation are skipped: inspecting a command would start them. */
    public List<CommandHelp> __commands(CommandSession session) {
        var lazyScopes = Arrays.stream(context.getBundles())
                .filter(bundle -> bundle.getState() == Bundle.STARTING)
                .map(Bundle::getRegisteredServices)
                .filter(Objects::nonNull)
                .flatMap(Arrays::stream)
                .map(service -> service.getProperty(CommandProcessor.COMMAND_SCOPE) + ":")
                .toList();
        return SessionCommands.describe(session, command -> lazyScopes.stream().noneMatch(command::startsWith));
    }

    private static Candidate candidate(String folder, TreeEntry child) {
        boolean directory = child.kind() == TreeEntry.Kind.DIRECTORY;
        String name = child.name() + (directory ? "/" : "");
        return new Candidate(folder + name, name, null, null, null, null, !directory);
    }
}
