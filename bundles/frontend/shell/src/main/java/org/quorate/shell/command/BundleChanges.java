package org.quorate.shell.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.felix.service.command.CommandSession;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.wiring.FrameworkWiring;
import org.quorate.shell.guard.FailureLog;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.support.ProductPart;

/** Checks and performs the changes of {@code bundle:uninstall} and the {@code felix} commands. */
record BundleChanges(BundleContext context, Path deploy) {

    interface Change {
        void apply() throws BundleException, InterruptedException;
    }

    /** Finds a bundle that is not the framework. */
    static Bundle find(BundleContext context, String text) throws CommandFailedException {
        var bundle = BundleNames.find(context, text);
        if (bundle.getBundleId() == 0) {
            throw new CommandFailedException("bundle 0 is the framework itself; 'quorate node stop' stops the node");
        }
        return bundle;
    }

    /** Resolves first, because Felix fails a start that has to resolve the bundle while another thread does the same. */
    static void start(BundleContext context, Bundle bundle, int options) throws BundleException {
        if (bundle.getState() == Bundle.INSTALLED) {
            context.getBundle(0).adapt(FrameworkWiring.class).resolveBundles(List.of(bundle));
        }
        bundle.start(options);
    }

    static Bundle stoppable(CommandSession session, BundleContext context, String text) throws CommandFailedException {
        var bundle = find(context, text);
        Lockout.checkStop(session, context, bundle);
        return bundle;
    }

    Bundle removable(CommandSession session, String text) throws CommandFailedException {
        var bundle = find(context, text);
        if (BundleSource.isBuiltIn(context, bundle)) {
            throw new CommandFailedException(bundle.getSymbolicName() + " is part of the distribution and cannot be"
                    + " uninstalled; 'quorate bundle stop' stops it, and 'quorate plugin remove' undoes a replacement");
        }
        Lockout.checkStop(session, context, bundle);
        return bundle;
    }

    /** Returns a line for the user. */
    String uninstall(Bundle bundle) throws CommandFailedException {
        var product = ProductPart.at(bundle.getLocation()).map(ProductPart::product);
        if (product.isPresent()) {
            throw new CommandFailedException(
                    bundle.getSymbolicName() + " is part of a product; run quorate plugin remove " + product.get());
        }
        perform("uninstall " + bundle.getSymbolicName(), bundle::uninstall);
        return "uninstalled " + bundle.getSymbolicName() + " on this node; " + permanently(bundle);
    }

    /** Explains when a stopped or uninstalled bundle returns. */
    String permanently(Bundle bundle) {
        var name = ProductPart.at(bundle.getLocation())
                .map(ProductPart::product)
                .orElse(String.valueOf(bundle.getSymbolicName()));
        if (BundleSource.isBuiltIn(context, bundle)) {
            return "it starts again with the node";
        }
        return BundleSource.file(deploy, name)
                .map(file -> "it comes back when the node restarts, unless you delete " + file)
                .orElse("if 'quorate plugin install' installed it, it comes back unless you run quorate plugin remove "
                        + name);
    }

    /** Runs the change on a thread of its own, so that Ctrl-C does not interrupt it, and so that what bundles print goes to the log. */
    static void perform(String action, Change change) throws CommandFailedException {
        var task = new FutureTask<>(() -> {
            change.apply();
            return true;
        });
        Thread.ofPlatform()
                .name("quorate-bundle-change")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(task);
        try {
            task.get();
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            FailureLog.write(action, cause);
            throw new CommandFailedException("cannot " + action + ": "
                    + String.valueOf(cause.getMessage()).lines().findFirst().orElse("")
                    + "; see 'quorate bundle diag'");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(
                    action + ": interrupted; the operation continues in the background, see 'quorate bundle list'");
        }
    }
}
