package org.quorate.shell.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.propertytypes.ServiceRanking;
import org.quorate.node.NodeHome;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** Replaces those commands of Felix that would stop the framework, or that report a failure as a Java exception with exit code 0. */
@Component(service = FelixCommands.class)
@ServiceRanking(10)
@GogoCommand(
        scope = "felix",
        function = {"start", "stop", "uninstall", "update", "refresh", "resolve"})
public final class FelixCommands {
    private final BundleContext context;
    private final BundleChanges changes;

    private interface Lookup {
        Bundle find(String text) throws CommandFailedException;
    }

    /** Called by the component runtime. */
    @Activate
    public FelixCommands(BundleContext context, @Reference NodeHome home) {
        this.context = context;
        this.changes = new BundleChanges(context, home.deploy());
    }

    /** Installs the bundle first if the argument is a URL. */
    @Descriptor("Starts bundles")
    @Audited
    public void start(
            @Descriptor("do not record the bundle as started")
                    @Parameter(
                            names = {"-t", "--transient"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean temporary,
            @Descriptor("use the declared activation policy")
                    @Parameter(
                            names = {"-p", "--policy"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean policy,
            @Descriptor("ids, symbolic names or URLs") String[] bundles)
            throws CommandFailedException {
        int options = (temporary ? Bundle.START_TRANSIENT : 0) | (policy ? Bundle.START_ACTIVATION_POLICY : 0);
        for (var text : required(bundles)) {
            if (text.contains(":")) {
                BundleChanges.perform(
                        "start a bundle from a URL",
                        () -> BundleChanges.start(
                                context, context.getBundle(0).getBundleContext().installBundle(text), options));
            } else {
                var bundle = BundleChanges.find(context, text);
                BundleChanges.perform(
                        "start " + bundle.getSymbolicName(), () -> BundleChanges.start(context, bundle, options));
            }
        }
    }

    /** Stops nothing if one of the bundles is unknown or protected. */
    @Descriptor("Stops bundles until the node restarts")
    @Audited
    public void stop(
            CommandSession session,
            @Descriptor("do not record the bundle as stopped")
                    @Parameter(
                            names = {"-t", "--transient"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean temporary,
            @Descriptor("ids or symbolic names") String[] bundles)
            throws CommandFailedException {
        for (var bundle : find(required(bundles), text -> BundleChanges.stoppable(session, context, text))) {
            BundleChanges.perform(
                    "stop " + bundle.getSymbolicName(), () -> bundle.stop(temporary ? Bundle.STOP_TRANSIENT : 0));
            System.out.println("stopped " + bundle.getSymbolicName() + " on this node; " + changes.permanently(bundle));
        }
    }

    /** Uninstalls nothing if one of the bundles is unknown or protected. */
    @Descriptor("Uninstalls plugins on this node until the node restarts")
    @Audited
    public void uninstall(CommandSession session, @Descriptor("ids or symbolic names") String[] bundles)
            throws CommandFailedException {
        for (var bundle : find(required(bundles), text -> changes.removable(session, text))) {
            System.out.println(changes.uninstall(bundle));
        }
    }

    /** Delegates, so that the checks of {@code bundle:update} apply. */
    @Descriptor("Same as 'quorate bundle update'")
    @Audited
    public Object update(
            CommandSession session, @Descriptor("id or symbolic name, and optionally a JAR file") String[] bundles)
            throws Exception {
        return ((Function) session.get("bundle:update")).execute(session, new ArrayList<>(List.of(bundles)));
    }

    /** Returns when the refresh is complete. */
    @Descriptor("Restarts bundles and their dependents with new wiring")
    @Audited
    public void refresh(
            @Descriptor("ids or symbolic names (default: all updated or uninstalled bundles)") String[] bundles)
            throws CommandFailedException, InterruptedException {
        var selected = find(bundles, text -> BundleChanges.find(context, text));
        var done = new CountDownLatch(1);
        wiring().refreshBundles(selected.isEmpty() ? null : selected, _ -> done.countDown());
        done.await();
    }

    /** Fails if a bundle remains unresolved. */
    @Descriptor("Resolves bundles")
    @Audited
    public void resolve(@Descriptor("ids or symbolic names") String[] bundles) throws CommandFailedException {
        if (!wiring().resolveBundles(find(bundles, text -> BundleChanges.find(context, text)))) {
            throw new CommandFailedException("not all bundles could be resolved; see 'quorate bundle diag'");
        }
    }

    private FrameworkWiring wiring() {
        return context.getBundle(0).adapt(FrameworkWiring.class);
    }

    private static String[] required(String[] bundles) {
        if (bundles.length == 0) {
            throw new IllegalArgumentException("name at least one bundle");
        }
        return bundles;
    }

    private static List<Bundle> find(String[] texts, Lookup lookup) throws CommandFailedException {
        var bundles = new ArrayList<Bundle>();
        for (var text : texts) {
            bundles.add(lookup.find(text));
        }
        return bundles;
    }
}
