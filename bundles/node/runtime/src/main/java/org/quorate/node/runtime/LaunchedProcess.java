package org.quorate.node.runtime;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.quorate.node.NodeProcess;
import org.quorate.node.lifecycle.NodeLifecycle;

/** The process of a node that the launcher has started. */
final class LaunchedProcess implements NodeProcess {

    private static final System.Logger LOG = System.getLogger(LaunchedProcess.class.getName());

    private final BundleContext context;

    private final NodeLifecycle lifecycle;

    LaunchedProcess(BundleContext context, NodeLifecycle lifecycle) {
        this.lifecycle = lifecycle;
        this.context = context;
    }

    @Override
    public ProcessBuilder pvecm(List<String> words) {
        var command = new ArrayList<String>();
        command.add(Path.of(property("quorate.distribution"), "bin", "pvecm").toString());
        command.addAll(List.of("--home", property("quorate.home")));
        command.addAll(words);
        return new ProcessBuilder(command);
    }

    private String property(String name) {
        return Objects.requireNonNull(context.getProperty(name), name + " is not set; the launcher sets it");
    }

    @Override
    public void startAgain() {
        lifecycle.requestRestart();
        try {
            context.getBundle(0).stop(); // only begins to stop
        } catch (BundleException e) {
            LOG.log(Level.ERROR, "the framework did not begin to stop ({0}); start the node again", e.getMessage());
        }
    }
}
