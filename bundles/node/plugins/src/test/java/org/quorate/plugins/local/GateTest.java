package org.quorate.plugins.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.quorate.containment.ExtensionUsage;
import org.quorate.containment.PluginFaults;
import org.quorate.node.mode.FeatureUsage;

/** The health gate, with the real component runtime. */
class GateTest {
    private static final String LIBRARY = "Export-Package: library";
    private static final String IMPORT = "Import-Package: library";

    private ComponentFramework node;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new ComponentFramework(directory);
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
        ScriptedComponent.onActivation = _ -> {};
        ScriptedComponent.CALLS.clear();
        List.of("core", "driver").forEach(PluginFaults::clear);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUpgradeThatMakesADependentThrowIsRolledBack(boolean byPackage) throws Exception {
        var core = node.start("core", provides(Cloneable.class), LIBRARY);
        var driver = byPackage
                ? node.start("driver", agent("a"), IMPORT)
                : node.start("driver", agent("a") + needs(Cloneable.class));
        var next = node.install("core", 2, provides(Cloneable.class), LIBRARY);
        breakDriverWhileActive(next);

        assertThatThrownBy(() -> node.exchange(core, next).run(false, () -> {}))
                .hasMessageContainingAll(
                        "it breaks driver 1.0.0", "IllegalStateException: broken", "previous version was restored");
        assertThat(Health.fault(driver)).isEmpty();
        assertThat(ScriptedComponent.CALLS.getLast()).isEqualTo("start driver 1.0.0");
    }

    @Test
    void aDependentThatWasAlreadyBrokenBlocksNothing() throws Exception {
        configure("a");
        var core = node.start("core", "", LIBRARY);
        var driver = node.start("driver", agent("a"), IMPORT);
        breakDriverWhileActive(driver);

        accept(core, node.install("core", 2, "", LIBRARY));
        accept(driver);
    }

    @Test
    void aServiceThatAStandbySingletonNeedsIsKept() throws Exception {
        var core = node.start("core", provides(Cloneable.class));
        node.start("driver", when("leader") + needs(Cloneable.class));

        refuse(node.exchange(core), "component driver needs the service java.lang.Cloneable");
        assertThat(core.getState()).isEqualTo(Bundle.ACTIVE);
        node.start("other", provides(Cloneable.class));
        accept(core);
    }

    @Test
    void aUsedExtensionCanMoveButNotBeRenamed() throws Exception {
        configure("a(*");
        var driver = node.start("driver", agent("a(*"));

        refuse(
                node.exchange(driver, node.install("driver", 2, agent("a(b"))),
                "the file uses a(*, which no bundle provides after this change; first edit it");
        accept(driver, node.install("driver", 3, ""), node.install("core", 3, agent("a(*")));
    }

    @Test
    void aSuccessorThatCanRegisterServicesItselfIsNotRefusedBeforehand() throws Exception {
        configure("a");
        var driver = node.start("driver", agent("a"));
        var next = node.install("driver", 2, "", "Bundle-Activator: " + ScriptedActivator.class.getName());

        assertThat(node.exchange(driver, next).inUse()).isEmpty();
        assertThat(node.exchange(driver).inUse()).isPresent();
    }

    @Test
    void aTrialIsUndoneAlthoughItsExtensionIsUsed() throws Exception {
        configure("a");
        var driver = node.start("driver", agent("a"));

        node.exchange(driver).undo(() -> {});

        assertThat(driver.getState()).isEqualTo(Bundle.UNINSTALLED);
    }

    @Test
    void aUsedExtensionMustNotBecomeASingleton() throws Exception {
        configure("a");
        var exchange =
                node.exchange(node.start("driver", agent("a")), node.install("driver", 2, when("leader") + agent("a")));

        assertThatThrownBy(() -> exchange.run(true, () -> {})).hasMessageContaining("the file uses a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "quorate"})
    void aConditionThatEndsDuringAnUpgradeRefusesNothing(String condition) throws Exception {
        var granted = node.grant(condition);
        var singleton = when(condition) + provides(FeatureUsage.class);
        var core = node.start("core", singleton);
        node.start("driver", provides(Cloneable.class) + needs(FeatureUsage.class));
        node.start("indirect", needs(Cloneable.class));
        node.context().addBundleListener((SynchronousBundleListener) event -> {
            if (event.getType() == BundleEvent.STOPPED && event.getBundle().equals(core)) {
                granted.unregister();
            }
        });

        node.exchange(core, node.install("core", 2, singleton)).run(true, () -> {});

        assertThat(ScriptedComponent.CALLS).contains("stop indirect 1.0.0").doesNotContain("start core 2.0.0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateFailureIsReportedForItsOwnBundleUntilTheComponentRecovers(boolean delayed) throws Exception {
        var driver = node.start("driver", when("leader") + (delayed ? agent("a") : ""));
        var namesake = node.start("driver", when("never"));
        breakDriverWhileActive(driver);
        var changes = new Semaphore(0);
        var unwatch = PluginFaults.watch(changes::release);
        var updates = new Semaphore(0);
        var granted = node.grant("leader");
        if (delayed) { // the first use comes long after the registration
            Services.listen(node.context(), "(service.changecount=*)", _ -> updates.release());
            node.start("other", "");
            assertThat(updates.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        }

        Services.registered(driver).forEach(node.context()::getService);
        assertThat(changes.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        granted.unregister();
        assertThat(Health.fault(driver))
                .contains("component driver failed with java.lang.IllegalStateException: broken");
        assertThat(Health.fault(namesake)).isEmpty();

        ScriptedComponent.onActivation = _ -> {};
        node.grant("leader");
        Services.registered(driver).forEach(node.context()::getService);
        assertThat(changes.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        assertThat(Health.fault(driver)).isEmpty();
        unwatch.run();
    }

    @Test
    void aConstructorThatFailsAfterTheRuntimesLastUpdateIsReported() throws Exception {
        var driver = node.start("driver", when("leader"));
        var updates = new Semaphore(0);
        Services.listen(node.context(), "(service.changecount=*)", _ -> {
            if (ComponentState.of(node.context(), List.of(driver)).stream()
                    .anyMatch(state -> state.missing(List.of()).findAny().isEmpty())) {
                updates.release();
            }
        });
        ScriptedComponent.onActivation = _ -> {
            updates.acquireUninterruptibly();
            throw new IllegalStateException("timed out");
        };
        var changes = new Semaphore(0);
        var unwatch = PluginFaults.watch(changes::release);
        node.grant("leader");
        assertThat(changes.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        assertThat(Health.fault(driver).orElseThrow()).contains("timed out");
        unwatch.run();
    }

    private void accept(Bundle old, Bundle... successors) throws Exception {
        var exchange = node.exchange(old, successors);
        assertThat(exchange.inUse()).isEmpty();
        exchange.run(false, () -> {});
        assertThat(old.getState()).isEqualTo(Bundle.UNINSTALLED);
    }

    private static void refuse(Exchange exchange, String reason) {
        assertThat(exchange.inUse().orElseThrow()).contains(reason);
        assertThatThrownBy(() -> exchange.run(false, () -> {})).hasMessageContainingAll(reason, "was restored");
    }

    private static void breakDriverWhileActive(Bundle cause) {
        ScriptedComponent.onActivation = bundle -> {
            if (bundle.startsWith("driver") && Bundles.isStarted(cause)) {
                throw new IllegalStateException("broken");
            }
        };
    }

    private void configure(String agent) {
        ExtensionUsage usage = () ->
                List.of(new ExtensionUsage.Use(Runnable.class, "agent", agent, "the file uses " + agent, "edit it"));
        node.context().registerService(ExtensionUsage.class, usage, null);
    }

    private static String agent(String name) {
        return "<property name='agent' value='" + name + "'/>" + provides(Runnable.class);
    }

    private static String provides(Class<?> type) {
        return "<service><provide interface='" + type.getName() + "'/></service>";
    }

    private static String needs(Class<?> type) {
        return "<reference name='needed' interface='" + type.getName() + "'/>";
    }

    private static String when(String condition) {
        return "<property name='osgi.ds.satisfying.condition.target' value='(osgi.condition.id=" + condition + ")'/>";
    }
}
