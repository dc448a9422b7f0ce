package org.quorate.plugins.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.apache.felix.framework.Felix;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.FrameworkWiring;
import org.quorate.node.demand.NodeFeatures;

/** A framework in this process with a {@link Deployer}, started in the same steps as the launcher's. */
final class EmbeddedNode {
    private final Path home;
    private final Felix felix;
    private final Deployer deployer;

    EmbeddedNode(Path home, boolean safeMode) throws Exception {
        this.home = home;
        this.felix = new Felix(Map.of(
                Constants.FRAMEWORK_STORAGE,
                Files.createTempDirectory(home, "cache").toString(),
                Constants.FRAMEWORK_BOOTDELEGATION,
                "org.quorate.*",
                Constants.FRAMEWORK_BUNDLE_PARENT,
                Constants.FRAMEWORK_BUNDLE_PARENT_FRAMEWORK,
                NodeFeatures.KNOWN,
                "core,rest",
                "felix.service.urlhandlers",
                "false"));
        felix.start();
        var builtIns = new ArrayList<Bundle>();
        try (var jars = Files.list(Files.createDirectories(home.resolve("system")))) {
            for (var jar : jars.sorted().toList()) {
                builtIns.add(felix.getBundleContext().installBundle("reference:" + jar.toUri()));
            }
        }
        felix.adapt(FrameworkWiring.class).resolveBundles(builtIns);
        this.deployer = new Deployer(felix.getBundleContext(), home, safeMode);
        deployer.builtInsInstalled();
        for (var bundle : builtIns) {
            deployer.beforeStarting(bundle);
            if (bundle.getState() != Bundle.UNINSTALLED) {
                bundle.start();
            }
        }
        deployer.start();
    }

    /** Writes a bundle. Each header has the form {@code Name: value}. */
    static Path bundle(Path file, String name, String version, String... headers) throws IOException {
        var manifest = new Manifest();
        var main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.putValue(Constants.BUNDLE_MANIFESTVERSION, "2");
        main.putValue(Constants.BUNDLE_SYMBOLICNAME, name);
        main.putValue(Constants.BUNDLE_VERSION, version);
        for (var header : headers) {
            var parts = header.split(": ", 2);
            main.putValue(parts[0], parts[1]);
        }
        if (main.getValue(Constants.FRAGMENT_HOST) == null) {
            main.putValue(Constants.BUNDLE_ACTIVATOR, ScriptedActivator.class.getName());
        }
        var partial = Files.createDirectories(file.toAbsolutePath().resolveSibling("."))
                .resolve(".partial");
        new JarOutputStream(Files.newOutputStream(partial), manifest).close();
        return Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    BundleContext context() {
        return felix.getBundleContext();
    }

    Deployer deployer() {
        return deployer;
    }

    void deploy(String fileName, String name, String version, String... headers) throws Exception {
        bundle(home.resolve("deploy").resolve(fileName), name, version, headers);
        poll();
    }

    void undeploy(String fileName) throws Exception {
        Files.delete(home.resolve("deploy").resolve(fileName));
        poll();
    }

    void poll() throws Exception {
        deployer.poll();
        deployer.poll();
    }

    List<Bundle> bundles() {
        return Arrays.stream(felix.getBundleContext().getBundles())
                .filter(bundle -> bundle.getBundleId() != 0)
                .toList();
    }

    /** Returns the name and version of each active bundle. */
    List<String> active() {
        return bundles().stream()
                .filter(bundle -> bundle.getState() == Bundle.ACTIVE)
                .map(Bundles::describe)
                .sorted()
                .toList();
    }

    /** Returns one line per plugin. */
    String list() {
        return deployer.list().stream()
                .map(row -> String.join(" ", row.name(), row.version(), row.state(), row.source(), row.detail())
                        .strip())
                .collect(Collectors.joining("\n"));
    }

    void stop() throws Exception {
        felix.stop();
        felix.waitForStop(0);
    }
}
