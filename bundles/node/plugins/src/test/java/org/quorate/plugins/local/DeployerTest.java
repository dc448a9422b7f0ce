package org.quorate.plugins.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.plugins.local.ScriptedActivator.CALLS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleWiring;
import org.quorate.containment.PluginFaults;

@Tag("slow")
class DeployerTest {
    @TempDir
    Path home;

    private final List<EmbeddedNode> running = new ArrayList<>();

    @BeforeEach
    void shortenTheTimeout() throws IOException {
        settings("\"start.timeout.seconds\": 3");
    }

    @AfterEach
    void stop() throws Exception {
        ScriptedActivator.UNBLOCK.release(100);
        for (var node : running) {
            node.stop();
        }
        running.clear();
        ScriptedActivator.UNBLOCK.drainPermits();
        PluginFaults.clear("a");
        CALLS.clear();
    }

    @Test
    void aNewerVersionReplacesABuiltInBundleUntilItsFileIsDeleted() throws Exception {
        builtIn("a;singleton:=true", "1");
        builtIn("b", "1");
        var node = start();
        CALLS.clear();
        node.deploy("a.jar", "a;singleton:=true", "2");
        assertThat(CALLS).containsExactly("stop a 1.0.0", "start a 2.0.0");
        assertThat(node.bundles()).hasSize(2);
        assertThat(node.list()).isEqualTo("a 2.0.0 active deploy");

        node = start();
        assertThat(CALLS).containsExactly("start a 2.0.0", "start b 1.0.0");
        node.undeploy("a.jar");
        assertThat(node.active()).containsExactly("a 1.0.0", "b 1.0.0");
        assertThat(node.list()).isEmpty();
    }

    @Test
    void theResultOfAnUpdateHasTheFieldsOfTheBundleList() throws Exception {
        var node = start();
        node.deploy("a.jar", "a", "2");
        var bundle = node.bundles().getFirst();
        var result = UpdatedBundle.of(bundle);
        assertThat(result)
                .hasToString(bundle.getBundleId() + " ACTIVE 2.0.0 a")
                .extracting("id", "state", "version", "name")
                .containsExactly(bundle.getBundleId(), "ACTIVE", "2.0.0", "a");
        node.undeploy("a.jar");
        assertThat(UpdatedBundle.of(bundle)).hasToString("a is no longer installed");
    }

    @ParameterizedTest
    @CsvSource({"throw,scripted failure", "block,did not return within 3 s", "fault,scripted fault"})
    void anUnhealthyVersionIsRolledBack(String script, String detail) throws Exception {
        var node = start();
        node.deploy("a.jar", "a", "1");
        node.deploy("a.jar", "a", "2", "Script: " + script);
        assertThat(node.list())
                .startsWith("a 1.0.0 active deploy version 2.0.0 in a.jar was refused")
                .contains(detail);
        node.deploy("b.jar", "b", "1");
        assertThat(node.active()).containsExactly("a 1.0.0", "b 1.0.0");
    }

    @Test
    void aVersionThatLosesAServiceIsRolledBack() throws Exception {
        builtIn("org.quorate.spi", "1", "Export-Package: org.quorate.plugins.local"); // makes the service a contract
        var node = start();
        node.deploy("a.jar", "a", "1", "Script: serve");
        node.deploy("a.jar", "a", "2");
        assertThat(node.list()).startsWith("a 1.0.0 active").contains("ScriptedActivator did not return");
    }

    @Test
    void aTruncatedFileStopsNothingAndTheLastHealthyVersionSurvivesARestart() throws Exception {
        var node = start();
        node.deploy("a.jar", "a", "1");
        var file = home.resolve("deploy/a.jar");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 100));
        node.poll();
        assertThat(CALLS).containsExactly("start a 1.0.0");
        assertThat(node.list()).contains("a.jar  failed deploy the file is truncated");

        node = start();
        assertThat(node.active()).containsExactly("a 1.0.0");
        node.undeploy("a.jar");
        assertThat(node.bundles()).isEmpty();
    }

    @Test
    void dependentJarsArriveAndLeaveInAnyOrder() throws Exception {
        var node = start();
        node.deploy("a.jar", "a", "1", "Import-Package: lib;version=\"[1,2)\"");
        assertThat(node.list())
                .contains("a 1.0.0 failed deploy it requires package lib from version 1.0.0 below 2.0.0");
        node.deploy("lib.jar", "lib", "1", "Export-Package: lib;version=1");
        assertThat(node.active()).containsExactly("a 1.0.0", "lib 1.0.0");

        CALLS.clear();
        node.deploy("lib.jar", "lib", "2", "Export-Package: lib;version=2", "Import-Package: lib");
        assertThat(CALLS).isEmpty();
        assertThat(node.list()).contains("a requires package lib");
        node.deploy("a.jar", "a", "2", "Import-Package: lib;version=\"[2,3)\"");
        assertThat(node.active()).containsExactly("a 2.0.0", "lib 2.0.0");

        node.undeploy("lib.jar");
        assertThat(node.bundles()).isEmpty();
        assertThat(node.list()).startsWith("a 2.0.0 failed");
    }

    @Test
    void jarsThatImportEachOtherAreInstalled() throws Exception {
        var node = start();
        node.deploy("a.jar", "a", "1", "Export-Package: a", "Import-Package: b");
        node.deploy("c.jar", "c", "1", "Import-Package: missing");
        node.deploy("b.jar", "b", "1", "Export-Package: b", "Import-Package: a");
        assertThat(node.active()).containsExactly("a 1.0.0", "b 1.0.0");
    }

    @Test
    void onlyMandatoryImportersOfALibraryRestart() throws Exception {
        builtIn("lib", "1", "Export-Package: lib");
        builtIn("needs", "1", "Import-Package: lib");
        builtIn("optional", "1", "Import-Package: lib;resolution:=optional,extra;resolution:=optional");
        var node = start();
        CALLS.clear();
        node.deploy("extra.jar", "extra", "1", "Export-Package: extra");
        node.deploy("lib.jar", "lib", "2", "Export-Package: lib");
        assertThat(CALLS)
                .containsExactly(
                        "start extra 1.0.0",
                        "stop needs 1.0.0",
                        "stop lib 1.0.0",
                        "start lib 2.0.0",
                        "start needs 1.0.0");
        assertThat(providers(node, "needs")).containsExactly("lib 2.0.0");

        node.deploy("lib.jar", "lib", "3", "Export-Package: lib", "Script: throw");
        assertThat(providers(node, "needs")).containsExactly("lib 2.0.0");
        assertThat(node.active()).containsExactly("extra 1.0.0", "lib 2.0.0", "needs 1.0.0", "optional 1.0.0");
        assertThat(providers(start(), "needs")).containsExactly("lib 2.0.0");
    }

    @Test
    void aFragmentIsAttachedReplacedAndDetached() throws Exception {
        builtIn("host", "1");
        var node = start();
        var host = node.bundles().getFirst();
        for (var version : List.of("1.0.0", "2.0.0")) {
            node.deploy("part.jar", "part", version, "Fragment-Host: host");
            assertThat(host.adapt(BundleWiring.class).getProvidedWires(HostNamespace.HOST_NAMESPACE))
                    .extracting(wire -> Bundles.describe(wire.getRequirer().getBundle()))
                    .containsExactly("part " + version);
        }
        node.undeploy("part.jar");
        assertThat(host.adapt(BundleWiring.class).getProvidedWires(HostNamespace.HOST_NAMESPACE))
                .isEmpty();
        assertThat(node.active()).containsExactly("host 1.0.0");
    }

    @Test
    void theCoreAndItsLibrariesAreNotReplaced() throws Exception {
        builtIn("lib", "1", "Export-Package: lib");
        builtIn("org.apache.felix.scr", "1", "Import-Package: lib");
        var node = start();
        CALLS.clear();
        node.deploy("lib.jar", "lib", "2", "Export-Package: lib");
        node.deploy("scr.jar", "org.apache.felix.scr", "2");
        assertThat(CALLS).isEmpty();
        assertThat(node.list().lines()).hasSize(2).allMatch(line -> line.contains("upgrade the distribution"));
    }

    @ParameterizedTest
    @CsvSource({
        "1,Script: none,not newer than the built-in version 1.0.0",
        "0.9,Script: none,not newer",
        "2,Import-Package: gone,requires package gone",
        "2,Script: throw,scripted failure",
        "2,Script: fault,scripted fault"
    })
    void theBuiltInBundleStartsIfItsReplacementIsUnusable(String version, String header, String detail)
            throws Exception {
        builtIn("a", "1");
        EmbeddedNode.bundle(home.resolve("deploy/a.jar"), "a", version, header);
        var node = start();
        assertThat(node.active()).containsExactly("a 1.0.0");
        assertThat(node.list()).startsWith("a 1.0.0 active built-in").contains(detail);
    }

    @Test
    void aStoreStartsBeforeTheFileSystemAndOtherPluginsLast() throws Exception {
        builtIn("org.quorate.clusterfs", "1");
        builtIn("org.quorate.spi", "1", "Export-Package: org.quorate.spi.store");
        EmbeddedNode.bundle(home.resolve("deploy/a.jar"), "a", "1");
        EmbeddedNode.bundle(home.resolve("deploy/store.jar"), "store", "1", "Import-Package: org.quorate.spi.store");
        start();
        assertThat(CALLS)
                .containsExactly(
                        "start store 1.0.0",
                        "start org.quorate.clusterfs 1.0.0",
                        "start org.quorate.spi 1.0.0",
                        "start a 1.0.0");
    }

    @Test
    void aRolloutPrecedesTheDeployDirectory() throws Exception {
        var node = start();
        node.deploy("a.jar", "a", "3");
        var jar = EmbeddedNode.bundle(home.resolve("upload.jar"), "a", "2");
        CALLS.clear();
        assertThat(node.deployer().check(jar)).hasToString("a 2.0.0");
        assertThat(CALLS).isEmpty();
        node.deployer().activate(jar);
        node.deployer().activate(jar);
        assertThat(CALLS).containsExactly("stop a 3.0.0", "start a 2.0.0");

        var restarted = start();
        var broken = EmbeddedNode.bundle(home.resolve("upload.jar"), "a", "4", "Script: throw");
        assertThatThrownBy(() -> restarted.deployer().activate(broken))
                .hasMessageContaining("previous version was restored");
        assertThat(restarted.list()).isEqualTo("a 2.0.0 active cluster a.jar is not used");
        restarted.deployer().deactivate("a");
        assertThat(restarted.list()).isEqualTo("a 3.0.0 active deploy");
    }

    @Test
    void anUpdateByCommandLastsUntilItIsDiscarded() throws Exception {
        builtIn("a", "1.0.0.SNAPSHOT");
        start().deployer().update("a", EmbeddedNode.bundle(home.resolve("new.jar"), "a", "1.0.0.SNAPSHOT", "Build: 2"));
        var node = start();
        assertThat(node.list()).isEqualTo("a 1.0.0.SNAPSHOT active deploy installed with 'quorate bundle update'");
        var other = EmbeddedNode.bundle(home.resolve("other.jar"), "b", "2");
        assertThatThrownBy(() -> node.deployer().update("a", other)).hasMessageContaining("contains the bundle b");
        node.deployer().reload(node.bundles().getFirst());
        assertThat(node.list()).isEmpty();
        assertThat(node.active()).containsExactly("a 1.0.0.SNAPSHOT");
    }

    @ParameterizedTest
    @CsvSource({"Script: throw", "Import-Package: missing"})
    void onlyAWorkingFileDiscardsAnUpdateByCommand(String header) throws Exception {
        builtIn("a", "1");
        var node = start();
        node.deployer().update("a", EmbeddedNode.bundle(home.resolve("new.jar"), "a", "2"));
        node.deploy("a.jar", "a", "3", header);
        assertThat(node.list()).startsWith("a 2.0.0 active").contains("version 3.0.0 in a.jar was refused");
        assertThat(home.resolve("state/local-plugins/command/a.jar")).exists();
        node.deploy("a.jar", "a", "3");
        assertThat(node.list()).isEqualTo("a 3.0.0 active deploy");
        assertThat(start().active()).containsExactly("a 3.0.0");
    }

    @ParameterizedTest
    @CsvSource({"a", "a;singleton:=true"})
    void aPluginIsReloadedFromItsFile(String name) throws Exception {
        var node = start();
        node.deploy("a.jar", name, "1", "Export-Package: a", "Import-Package: a");
        node.deploy("b.jar", "b", "1", "Import-Package: a");
        CALLS.clear();
        reload(node, "a");
        assertThat(CALLS).containsExactly("stop b 1.0.0", "stop a 1.0.0", "start a 1.0.0", "start b 1.0.0");

        var file = EmbeddedNode.bundle(home.resolve("deploy/a.jar"), name, "2", "Export-Package: a");
        reload(node, "a");
        assertThat(node.active()).containsExactly("a 2.0.0", "b 1.0.0");
        Files.writeString(file, "not a JAR");
        assertThatThrownBy(() -> reload(node, "a")).hasMessageContaining("truncated");
        assertThat(node.active()).containsExactly("a 2.0.0", "b 1.0.0");
    }

    /** The Configurator reads a bundle in this way, and may still do so for the previous start. */
    @Test
    void aBuiltInBundleRunsAfterAReloadDuringWhichAnotherThreadResolvedIt() throws Exception {
        builtIn("a", "1");
        var node = start();
        var bundle = node.bundles().getFirst();
        var reader = Thread.ofPlatform().unstarted(() -> bundle.findEntries("OSGI-INF", "*", false));
        node.context().addBundleListener((SynchronousBundleListener) event -> {
            if (event.getType() == BundleEvent.UPDATED) {
                reader.start();
                while (reader.isAlive() && reader.getState() != Thread.State.WAITING) {
                    Thread.onSpinWait(); // until it holds the framework's lock and waits for the bundle's
                }
            }
        });
        CALLS.clear();
        reload(node, "a");
        reader.join();
        assertThat(CALLS).containsExactly("stop a 1.0.0", "start a 1.0.0");
        assertThat(node.active()).containsExactly("a 1.0.0");
    }

    @Test
    void aStoppedBuiltInBundleStaysStoppedAfterAReload() throws Exception {
        builtIn("a", "1");
        var node = start();
        node.bundles().getFirst().stop(Bundle.STOP_TRANSIENT);
        reload(node, "a");
        assertThat(node.active()).isEmpty();
    }

    private static void reload(EmbeddedNode node, String name) throws Exception {
        node.deployer()
                .reload(node.bundles().stream()
                        .filter(bundle -> Bundles.name(bundle).equals(name))
                        .findFirst()
                        .orElseThrow());
    }

    @Test
    void anExplodedBundleIsInstalledUpdatedAndRemoved() throws Exception {
        var manifest =
                Files.createDirectories(home.resolve("deploy/a/META-INF")).resolve("MANIFEST.MF");
        var headers = "Bundle-ManifestVersion: 2\nBundle-SymbolicName: a\nBundle-Version: ";
        Files.writeString(manifest, headers + "1\n");
        var node = start();
        assertThat(node.list()).isEqualTo("a 1.0.0 active deploy");
        Files.writeString(manifest.resolveSibling("note"), "added");
        node.poll();
        try (var in = node.bundles().getFirst().getEntry("META-INF/note").openStream()) {
            assertThat(in).hasContent("added");
        }

        Files.writeString(manifest, headers + "invalid\n");
        node = start();
        assertThat(node.active()).containsExactly("a 1.0.0");
        Files.move(home.resolve("deploy/a"), home.resolve("removed"));
        node.poll();
        assertThat(node.bundles()).isEmpty();
        assertThat(home.resolve("state/local-plugins/deploy")).isEmptyDirectory();
    }

    @Test
    void aFileThatIsOverwrittenWithAnotherBundleRemovesTheFirst() throws Exception {
        var node = start();
        node.deploy("plugin.jar", "a", "1");
        node.deploy("plugin.jar", "b", "1");
        assertThat(node.active()).containsExactly("b 1.0.0");
    }

    @Test
    void anUnreadableFileDoesNotBlockTheOthers() throws Exception {
        var loop = Files.createDirectories(home.resolve("deploy")).resolve("loop.jar");
        Files.createSymbolicLink(loop, loop);
        var node = start();
        node.deploy("a.jar", "a", "1");
        assertThat(node.list()).contains("a 1.0.0 active", "loop.jar  failed");
    }

    @Test
    void uninstallingAReplacementRestoresTheBuiltInBundle() throws Exception {
        builtIn("a", "1");
        var node = start();
        node.deploy("a.jar", "a", "2");
        node.bundles().getFirst().uninstall();
        node.poll();
        assertThat(node.active()).containsExactly("a 1.0.0");
    }

    @Test
    void safeModeRunsOnlyBuiltInBundles() throws Exception {
        builtIn("a", "1");
        var jar = EmbeddedNode.bundle(home.resolve("deploy/a.jar"), "a", "2");
        var node = new EmbeddedNode(home, true);
        running.add(node);
        node.deploy("b.jar", "b", "1");
        assertThat(CALLS).containsExactly("start a 1.0.0");
        assertThat(node.list()).contains("b 1.0.0 stopped deploy the node runs in safe mode");
        assertThatThrownBy(() -> node.deployer().activate(jar)).hasMessageContaining("--safe-mode");
    }

    @ParameterizedTest
    @CsvSource({"trust.store,the trust store", "trust.store:String,the trust store", "truststore,has no key truststore"
    })
    void aTrustStoreOrAnInvalidSettingAppliesToStoredJars(String key, String detail) throws Exception {
        start().deployer().activate(EmbeddedNode.bundle(home.resolve("upload.jar"), "a", "1"));
        settings("\"" + key + "\": \"etc/signers.pem\"");
        var node = start();
        assertThat(node.bundles()).isEmpty();
        assertThat(node.list()).startsWith("a  failed cluster").contains(detail);
    }

    private static List<String> providers(EmbeddedNode node, String name) {
        return node.bundles().stream()
                .filter(bundle -> Bundles.name(bundle).equals(name))
                .flatMap(bundle ->
                        bundle.adapt(BundleWiring.class).getRequiredWires(PackageNamespace.PACKAGE_NAMESPACE).stream())
                .map(wire -> Bundles.describe(wire.getProvider().getBundle()))
                .toList();
    }

    private void settings(String keys) throws IOException {
        Files.writeString(
                Files.createDirectories(home.resolve("etc")).resolve("quorate.json"),
                "{ // a comment\n \"" + LocalSettings.PID + "\": { " + keys + " } }");
    }

    private void builtIn(String name, String version, String... headers) throws IOException {
        EmbeddedNode.bundle(home.resolve("system").resolve(name.split(";", 2)[0] + ".jar"), name, version, headers);
    }

    /** Starts the node, or restarts it. */
    private EmbeddedNode start() throws Exception {
        stop();
        running.add(new EmbeddedNode(home, false));
        return running.getFirst();
    }
}
