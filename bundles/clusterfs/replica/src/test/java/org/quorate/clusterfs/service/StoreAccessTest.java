package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.clusterfs.service.FaultyPlugins.fault;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.clusterfs.service.FaultyPlugins.Bug;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.spi.quorum.Abstention;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.TreeStore;

/** A plugin's store that cannot be loaded costs the node its file system and its votes, but does not stop it. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoreAccessTest {
    private static final PluginOrigin PLUGIN = new PluginOrigin("com.example.store", "1.0.0", false);
    private static final PluginOrigin BUILT_IN = new PluginOrigin("org.quorate.store", "1.0.0", true);

    private final List<Abstention> abstentions = new ArrayList<>();
    private final List<String> fatal = new ArrayList<>();
    private final NodeLifecycle lifecycle = NodeLifecycle.begin();
    private boolean enabled = true;

    @AutoClose
    private final FaultyPlugins plugins = new FaultyPlugins();

    @AutoClose
    private VersionMark mark;

    @BeforeEach
    void start(@TempDir Path directory) {
        PluginFaults.clear(PLUGIN.name());
        mark = new VersionMark(directory, true, abstention -> {
            abstentions.add(abstention);
            return () -> abstentions.remove(abstention);
        });
    }

    private StoreAccess access(Bug bug) {
        var timeout = bug == Bug.BLOCK ? Duration.ofMillis(250) : Duration.ofMinutes(1);
        return new StoreAccess(mark, (message, _) -> fatal.add(message), lifecycle, timeout, value -> enabled = value);
    }

    private static long id(PluginOrigin origin) {
        return origin.hashCode();
    }

    private static List<StoreAccess.Source> source(PluginOrigin origin, TreeStore store) {
        return List.of(new StoreAccess.Source(id(origin), origin, () -> store, () -> {}));
    }

    private static TreeStore unreachable() {
        return (TreeStore) Proxy.newProxyInstance(
                TreeStore.class.getClassLoader(), new Class<?>[] {TreeStore.class}, (_, _, _) -> {
                    throw new StoreException("no connection");
                });
    }

    private void assertSuspended(String description) throws InterruptedException {
        assertThat(fault(PLUGIN)).startsWith(description);
        assertThat(fatal).isEmpty();
        assertThat(enabled).isFalse();
        assertThat(abstentions)
                .map(Abstention::reason)
                .singleElement()
                .asString()
                .contains("com.example.store 1.0.0");
    }

    @ParameterizedTest
    @EnumSource
    void aFaultInLoadSuspendsTheFileSystem(Bug bug) throws Exception {
        assertThatThrownBy(() -> access(bug).load(source(PLUGIN, plugins.create(TreeStore.class, bug))));
        assertSuspended("TreeStore.load " + bug.description);
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("unchecked")
    void aFaultInTheConstructorSuspendsTheFileSystem(Bug bug) throws Exception {
        Supplier<TreeStore> constructor = plugins.create(Supplier.class, bug);
        assertThatThrownBy(
                () -> access(bug).load(List.of(new StoreAccess.Source(1, PLUGIN, constructor::get, () -> {}))));
        assertSuspended("the creation of its TreeStore " + bug.description);
    }

    @Test
    void onlyANewStoreOfTheSameBundleEndsTheSuspension() throws Exception {
        var access = access(Bug.ERROR);
        assertThatThrownBy(() -> access.load(source(PLUGIN, unreachable()))).hasMessage("no connection");
        access.registered(id(BUILT_IN), BUILT_IN);
        for (var origin : List.of(PLUGIN, BUILT_IN)) {
            assertThatThrownBy(() -> access.load(source(origin, new FakeStore())))
                    .hasMessageContaining("is waiting for");
        }
        assertSuspended("TreeStore.load failed: no connection");

        var corrected = new PluginOrigin(PLUGIN.name(), "1.0.1", false);
        access.registered(id(corrected), corrected);
        assertThat(enabled).isTrue();
        assertThat(access.load(source(corrected, new FakeStore())).damage()).isNull();
        assertThat(abstentions).map(Abstention::reason).containsExactly(VersionMark.NOT_SYNCHRONISED);
    }

    @Test
    void aStoreThatWasRegisteredDuringTheFailedLoadIsUsed() {
        var access = access(Bug.ERROR);
        var previous = new PluginOrigin(PLUGIN.name(), "0.9.0", false);
        access.registered(id(previous), previous);

        assertThatThrownBy(() -> access.load(source(PLUGIN, unreachable()))).hasMessage("no connection");

        assertThat(enabled).isTrue();
    }

    @Test
    void theBundleOfTheFirstStoreIsKeptAcrossAnUpdateOfTheFileSystem() {
        var store = new FakeStore();
        access(Bug.ERROR).load(source(BUILT_IN, store));
        var updated = access(Bug.ERROR);
        var ranked = new ArrayList<>(source(PLUGIN, new FakeStore()));

        assertThatThrownBy(() -> updated.load(ranked)).hasMessageEndingWith("the store of org.quorate.store");
        assertThat(enabled).isFalse();

        ranked.addAll(source(BUILT_IN, store));
        updated.registered(id(BUILT_IN), BUILT_IN);
        assertThat(enabled).isTrue();
        assertThat(updated.load(ranked).store()).isSameAs(store);
    }

    @Test
    void aBuiltInStoreThatCannotBeLoadedStopsTheNode() {
        assertThatThrownBy(() -> access(Bug.ERROR).load(source(BUILT_IN, unreachable())));
        assertThat(fatal).containsExactly("no connection");
    }
}
