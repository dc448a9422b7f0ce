package org.quorate.shell.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.Version;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.ring.RingId;
import org.quorate.ring.RingPhase;
import org.quorate.ring.RingStatus;
import org.quorate.spi.command.CommandFailedException;

/** Swaps to a plugin that passes the test and then does not take over. */
class TransportCommandsTest {
    private static final String FAULT = "plugin com.example.radio 1.0.0 has failed";
    private static final String INITIAL = """
            totem {
              version: 2
              cluster_name: test
              config_version: 7
              transport: udpu
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 127.0.0.1
              }
            }
            """;

    /** The versions of corosync.conf, oldest first. */
    private final List<ClusterConfig> versions = new ArrayList<>();

    private boolean failsAfterTheTest = true;
    private int allowedWrites = 2;

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private TransportCommands commands(String initial) throws ConfigurationException {
        versions.add(ClusterConfig.parse(initial, "corosync.conf"));
        var bundle = fake(
                Bundle.class,
                (_, method, _) -> method.getName().equals("getVersion") ? new Version(1, 0, 0) : "com.example.radio");
        var service =
                fake(ServiceReference.class, (_, method, _) -> method.getName().equals("getBundle") ? bundle : "radio");
        var status = new RingStatus(
                1, RingId.NONE, List.of(1), RingPhase.OPERATIONAL, Optional.of("udpu"), List.of(), new TreeMap<>());
        var checks = new ArrayList<Object>();
        var control = fake(RingControl.class, (_, _, arguments) -> {
            checks.add(arguments[0]);
            return failsAfterTheTest && checks.size() > 1 ? Optional.of(FAULT) : Optional.empty();
        });
        var configuration = fake(ActiveConfiguration.class, (_, method, arguments) -> switch (method.getName()) {
            case "cluster" -> versions.getLast();
            case "isOnTrial" -> false;
            default -> replace((String) arguments[0]);
        });
        ClusterRing ring = () -> status;
        var services =
                Map.of(ClusterRing.class, ring, RingControl.class, control, ActiveConfiguration.class, configuration);
        var context = fake(BundleContext.class, (_, method, arguments) -> switch (method.getName()) {
            case "getServiceReference" -> fake(ServiceReference.class, (_, _, _) -> services.get(arguments[0]));
            case "getService" -> ((ServiceReference<?>) arguments[0]).getProperty("service");
            default -> new ServiceReference<?>[] {service};
        });
        return new TransportCommands(context, Duration.ZERO);
    }

    private boolean replace(String text) throws ConfigurationException {
        return versions.add(ClusterConfig.parse(allowedWrites-- > 0 ? text : "totem {", "corosync.conf"));
    }

    private List<String> history() {
        return versions.stream()
                .map(version -> version.configVersion() + " " + version.totem().transport())
                .toList();
    }

    @Test
    void aFailureAfterTheTestRestoresThePreviousTransport() {
        assertThatThrownBy(() -> commands(INITIAL).swap("radio"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContainingAll(FAULT, "corosync.conf selects udpu", "totem.config_version");
        assertThat(history()).containsExactly("7 udpu", "8 radio", "9 udpu");
    }

    @Test
    void aFailedRestorationIsReported() {
        allowedWrites = 1;
        assertThatThrownBy(() -> commands(INITIAL).swap("radio"))
                .hasMessageContaining("corosync.conf still selects radio, which has failed");
        assertThat(history()).containsExactly("7 udpu", "8 radio");
    }

    @Test
    void aFailureDuringARepeatedSwapWritesNothing() {
        assertThatThrownBy(() -> commands(INITIAL.replace("udpu", "radio")).swap("radio"))
                .hasMessageContainingAll(FAULT, "corosync.conf selects radio");
        assertThat(history()).containsExactly("7 radio");
    }

    @Test
    void aHealthyTransportStaysOnStandby() throws Exception {
        failsAfterTheTest = false;
        assertThat(commands(INITIAL).swap("radio")).startsWith("radio is on standby alongside udpu");
        assertThat(history()).containsExactly("7 udpu", "8 radio");
    }
}
