package org.quorate.plugins.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.plugins.local.Archive.COMPONENTS;
import static org.quorate.plugins.local.ScriptedActivator.CALLS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.wiring.BundleWiring;
import org.quorate.containment.PluginFaults;
import org.quorate.node.lifecycle.NodeLifecycle;

@Tag("slow")
class ProductsTest {
    @TempDir
    Path home;

    private EmbeddedNode node;

    @BeforeEach
    void start() throws Exception {
        CALLS.clear();
        node = new EmbeddedNode(home, false);
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
        NodeLifecycle.begin();
        PluginFaults.clear("driver");
        CALLS.clear();
    }

    private void restart() throws Exception {
        stop();
        start();
    }

    private static String exports(int major) {
        return "Export-Package: core;version=" + major;
    }

    private static String imports(int major) {
        return "Import-Package: core;version=\"[" + major + "," + (major + 1) + ")\"";
    }

    private Archive acme(int major) throws IOException {
        return new Archive(home, "acme", "" + major)
                .with("core", "" + major, exports(major), COMPONENTS)
                .with("driver", "" + major, imports(major), COMPONENTS);
    }

    private void install(Archive archive) throws Exception {
        node.deployer().activate(archive.write());
    }

    private Path single(String name, String version, String... headers) throws IOException {
        return EmbeddedNode.bundle(home.resolve("upload.jar"), name, version, headers);
    }

    @Test
    void isUpgradedRolledBackAndRemovedAsAWhole() throws Exception {
        install(acme(1).with("dropped", "1"));
        assertThatThrownBy(() -> install(acme(2).with("last", "2", "Script: throw")))
                .hasMessageContaining("last 2.0.0 failed to start");
        assertThat(node.active()).containsExactly("acme 1.0.0", "core 1.0.0", "driver 1.0.0", "dropped 1.0.0");
        CALLS.clear();
        install(acme(2));
        assertThat(CALLS)
                .containsExactly(
                        "stop dropped 1.0.0",
                        "stop driver 1.0.0",
                        "stop core 1.0.0",
                        "start core 2.0.0",
                        "start driver 2.0.0");
        restart();
        assertThat(node.list()).isEqualTo("acme 2.0.0 active cluster");
        PluginFaults.report(Lifecycle.origin(node.bundles().getLast()), "broken", null);
        assertThat(node.list()).isEqualTo("acme 2.0.0 faulty cluster driver: broken");
        install(acme(1));
        assertThat(node.active()).containsExactly("acme 1.0.0", "core 1.0.0", "driver 1.0.0");
        node.deployer().deactivate("acme");
        assertThat(node.bundles()).isEmpty();
        assertThat(node.list()).isEmpty();
    }

    @Test
    void conflictsAreRefusedBeforeAnythingStops() throws Exception {
        install(acme(1));
        node.deployer().activate(single("addon", "1", imports(1)));
        CALLS.clear();
        assertThatThrownBy(() -> install(new Archive(home, "acme", "2").with("driver", "2", imports(1))))
                .hasMessageContaining("bundle driver 2.0.0: it requires package core");
        assertThatThrownBy(() -> install(acme(2))).hasMessageContaining("addon requires package core");
        assertThatThrownBy(() -> node.deployer().checkRemoval("acme"))
                .hasMessageContaining("addon requires package core");
        assertThatThrownBy(() -> node.deployer().deactivate("acme")).hasMessageContaining("remove that plugin first");
        assertThatThrownBy(() -> node.deployer().check(single("driver", "3")))
                .hasMessageContaining("part of the product acme");
        assertThatThrownBy(() -> install(new Archive(home, "other", "1").with("driver", "1", COMPONENTS)))
                .hasMessageContaining("part of the product acme");
        assertThatThrownBy(() -> install(new Archive(home, "rest", "1").with("x", "1")))
                .hasMessageContaining("feature named rest");
        assertThatThrownBy(() -> install(acme(1).needing("rets", "web", "1"))).hasMessageContaining("unknown feature");
        assertThat(CALLS).isEmpty();
        assertThat(node.bundles()).hasSize(4);
    }

    @Test
    void replacesTheSinglePluginsThatCannotBeUpgradedOneByOne() throws Exception {
        node.deployer().activate(single("core", "1", exports(1)));
        node.deployer().activate(single("driver", "1", imports(1)));
        assertThatThrownBy(() -> node.deployer().check(single("core", "2", exports(2))))
                .hasMessageContaining("one product archive");
        assertThatThrownBy(() -> node.deployer().check(single("driver", "2", imports(2))))
                .hasMessageContaining("one product archive");
        install(acme(2));
        assertThat(node.active()).containsExactly("acme 2.0.0", "core 2.0.0", "driver 2.0.0");
        restart();
        assertThat(CALLS).containsExactly("start core 2.0.0", "start driver 2.0.0");
        assertThat(node.list()).contains("driver 1.0.0 replaced cluster the product acme 2.0.0");
        node.deployer().deactivate("acme");
        assertThat(node.active()).containsExactly("core 1.0.0", "driver 1.0.0");

        install(acme(2));
        CALLS.clear();
        node.deployer().deactivate("core");
        node.deployer().deactivate("driver");
        assertThat(CALLS).isEmpty();
        assertThat(node.list()).isEqualTo("acme 2.0.0 active cluster");
    }

    @Test
    void eachProductUsesItsOwnLibraries() throws Exception {
        EmbeddedNode.bundle(home.resolve("system/lib.jar"), "lib", "1", exports(1));
        restart();
        CALLS.clear();
        for (var name : List.of("one", "two")) {
            install(new Archive(home, name, "1")
                    .with("lib", "1", exports(1))
                    .with("native", "1", "Fragment-Host: lib")
                    .with(name + ".user", "1", imports(1)));
        }
        node.deployer().activate(single("plain.user", "1", imports(1)));
        assertThat(node.bundles().stream()
                        .filter(bundle -> Bundles.name(bundle).endsWith(".user"))
                        .map(user -> user.adapt(BundleWiring.class)
                                .getRequiredWires("osgi.wiring.package")
                                .getFirst()
                                .getProvider()
                                .getBundle())
                        .map(Bundles::pluginName))
                .containsExactly("one", "two", "lib");
        node.deployer().deactivate("one");
        assertThat(CALLS)
                .filteredOn(call -> call.startsWith("stop"))
                .containsExactly("stop one.user 1.0.0", "stop lib 1.0.0");
    }

    @Test
    void aPartStartsWhenItsFeatureIsEnabled() throws Exception {
        install(acme(1).needing("rest", "web", "1", imports(1))
                .needing("core,rest", "broken", "1", "Import-Package: missing"));
        assertThat(node.list()).startsWith("acme 1.0.0 active cluster without web 1.0.0 (needs the feature rest)");
        CALLS.clear();
        NodeLifecycle.current().setFeatures(Set.of("rest"));
        node.poll();
        NodeLifecycle.current().setFeatures(Set.of("core", "rest"));
        node.poll();
        assertThat(CALLS).containsExactly("start web 1.0.0");
        assertThat(node.list())
                .startsWith("acme 1.0.0 faulty cluster bundle broken 1.0.0: it requires package missing");
    }

    @Test
    void worksFromTheDeployDirectory() throws Exception {
        var file = Files.createDirectories(home.resolve("deploy")).resolve("acme.zip");
        Files.copy(acme(1).write(), file);
        node.poll();
        Files.writeString(file, "damaged");
        restart();
        assertThat(node.active()).containsExactly("acme 1.0.0", "core 1.0.0", "driver 1.0.0");
        node.undeploy("acme.zip");
        assertThat(node.bundles()).isEmpty();
    }
}
