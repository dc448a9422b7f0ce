package org.quorate.shell.command;

import java.util.Arrays;
import java.util.List;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.config.KnownNodes;

/** Completes the parameters named {@code node} and {@code bundle} of any command. Each method gets the preceding arguments. */
@Component(service = ArgumentValues.class)
@GogoCommand(
        scope = "complete",
        function = {"__node", "__bundle"})
public final class ArgumentValues {
    private final BundleContext context;

    /** Called by the component runtime. */
    @Activate
    public ArgumentValues(BundleContext context) {
        this.context = context;
    }

    /** Returns the names of the configured nodes. */
    public List<String> __node(String[] before) {
        var known = new Services(context).find(KnownNodes.class);
        return known.stream()
                .flatMap(nodes -> nodes.members().nodes().stream())
                .map(node -> node.name())
                .toList();
    }

    /** Returns the symbolic names. */
    public List<String> __bundle(String[] before) {
        return Arrays.stream(context.getBundles())
                .map(bundle -> String.valueOf(bundle.getSymbolicName()))
                .toList();
    }
}
