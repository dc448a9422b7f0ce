package org.quorate.plugins.local;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.felix.framework.Felix;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.condition.Condition;
import org.quorate.node.mode.FeatureUsage;

/** A framework in this process with the component runtime, in which a test exchanges bundles of one {@link ScriptedComponent}. */
final class ComponentFramework {
    private final Felix felix;
    private final Exchange.Framework framework;

    ComponentFramework(Path directory) throws Exception {
        felix = new Felix(Map.of(
                Constants.FRAMEWORK_STORAGE,
                directory.toString(),
                Constants.FRAMEWORK_BOOTDELEGATION,
                "org.quorate.*,org.osgi.*",
                Constants.FRAMEWORK_BUNDLE_PARENT,
                Constants.FRAMEWORK_BUNDLE_PARENT_FRAMEWORK,
                Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA,
                "org.osgi.service.component;org.osgi.service.component.runtime;"
                        + "org.osgi.service.component.runtime.dto;version=1.5.1,org.osgi.util.promise;version=1.3",
                "ds.delayed.keepInstances",
                "true",
                "ds.service.changecount.timeout",
                "50",
                "felix.service.urlhandlers",
                "false"));
        felix.start();
        var runtime = Class.forName("org.apache.felix.scr.impl.Activator")
                .getProtectionDomain()
                .getCodeSource();
        context().installBundle(runtime.getLocation().toString()).start();
        var bundles = new Bundles(context());
        var timeout = Duration.ofSeconds(2);
        framework = new Exchange.Framework(
                context(),
                bundles,
                new Wiring(context(), bundles),
                new Lifecycle(bundles, timeout),
                new Health(context(), timeout),
                new FatalTrials(directory));
        start("org.quorate.api", "", "Export-Package: " + FeatureUsage.class.getPackageName());
    }

    BundleContext context() {
        return felix.getBundleContext();
    }

    /** Installs a hidden bundle. The component is given by its child elements, and is delayed if it provides a service. */
    Bundle install(String name, int version, String component, String... headers) throws Exception {
        var manifest =
                "Manifest-Version: 1.0\nBundle-ManifestVersion: 2\nBundle-SymbolicName: %s\nBundle-Version: %d\nService-Component: OSGI-INF/*.xml\n%s\n"
                        .formatted(name, version, String.join("\n", headers));
        var bytes = new ByteArrayOutputStream();
        try (var jar = new JarOutputStream(
                bytes, new Manifest(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))))) {
            jar.putNextEntry(new JarEntry("OSGI-INF/component.xml"));
            jar.write(
                    "<s:component xmlns:s='http://www.osgi.org/xmlns/scr/v1.5.0' name='%s' init='1'>%s<implementation class='%s'/></s:component>"
                            .formatted(name, component, ScriptedComponent.class.getName())
                            .getBytes(StandardCharsets.UTF_8));
        }
        var bundle = framework
                .bundles()
                .install("plugin:0:" + UUID.randomUUID(), new ByteArrayInputStream(bytes.toByteArray()));
        framework.wiring().resolveOnTrial(List.of(bundle), List.of());
        return bundle;
    }

    /** Starts version 1 of a bundle without the health gate. */
    Bundle start(String name, String component, String... headers) throws Exception {
        var bundle = install(name, 1, component, headers);
        framework.bundles().show(bundle);
        bundle.start();
        return bundle;
    }

    Exchange exchange(Bundle old, Bundle... successors) {
        return new Exchange(framework, List.of(old), List.of(successors));
    }

    ServiceRegistration<Condition> grant(String condition) {
        return context()
                .registerService(
                        Condition.class,
                        Condition.INSTANCE,
                        FrameworkUtil.asDictionary(Map.of(Condition.CONDITION_ID, condition)));
    }

    void stop() throws Exception {
        felix.stop();
        felix.waitForStop(0);
    }
}
