package org.quorate.firewall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.firewall.rules.Sites.ENABLED;
import static org.quorate.firewall.rules.Sites.ip;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.events.Occurrence;
import org.quorate.filter.FirewallStatus.State;
import org.quorate.filter.GuestPort;
import org.quorate.firewall.rules.Compiler;
import org.quorate.firewall.rules.Login;
import org.quorate.firewall.rules.Site;
import org.quorate.firewall.rules.Sites;

class EnforcerTest {
    private static final String WEB = ENABLED + "[RULES]\nIN HTTP(ACCEPT)\n";
    private static final String NO_SSH = ENABLED + "[RULES]\nIN SSH(DROP)\n";
    private static final Duration DETECTION = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    private final Node node = new Node();
    private Enforcer enforcer;

    private static final class Node implements Kernel, Enforcer.Surroundings {
        final List<String> events = new ArrayList<>();
        Set<String> reachable = Set.of("node n2");
        List<Login> logins = List.of();
        Duration now = Duration.ZERO;
        String rules = "";
        String guestRules = "";
        boolean guestsBroken;
        boolean broken;
        boolean bridges = true;

        @Override
        public void load(String script) throws IOException {
            boolean guests = script.contains(Compiler.GUEST_TABLE);
            if (broken || (guests && guestsBroken)) {
                throw new IOException("nft failed");
            }
            var table = script.replaceAll("(?m)^(add|delete) table .*\n", "");
            if (guests) {
                guestRules = table;
            } else {
                rules = table;
            }
        }

        @Override
        public Set<String> tables() {
            return Stream.of(Compiler.HOST_TABLE, Compiler.GUEST_TABLE)
                    .filter((rules + guestRules)::contains)
                    .collect(Collectors.toSet());
        }

        @Override
        public boolean filtersBridges() {
            return bridges;
        }

        @Override
        public Set<String> reachable() {
            return reachable;
        }

        @Override
        public List<Login> logins(Site site) {
            return logins;
        }

        @Override
        public Duration detectionTime() {
            return DETECTION;
        }

        @Override
        public Duration now() {
            return now;
        }

        @Override
        public void report(Occurrence event) {
            events.add(event.type());
        }
    }

    @BeforeEach
    void restart() {
        enforcer = new Enforcer(node, directory.resolve("firewall"), node);
    }

    private static Inputs inputs(String cluster) {
        return new Inputs(Sites.site(), new HostFiles(cluster, ""), Map.of(), Map.of());
    }

    private State update(String cluster) throws InterruptedException {
        enforcer.update(inputs(cluster));
        return enforcer.outcome().state();
    }

    private String activate(String cluster) throws InterruptedException {
        assertThat(update(cluster)).isEqualTo(State.VERIFYING);
        node.now = node.now.plus(DETECTION);
        assertThat(update(cluster)).isEqualTo(State.ACTIVE);
        return node.rules;
    }

    @Test
    void aChangeThatLosesAPeerIsRevertedUntilItIsRetried() throws Exception {
        var before = activate(ENABLED);
        update(WEB);
        assertThat(node.rules).contains("dport 80 ");

        node.reachable = Set.of();
        assertThat(update(WEB)).isEqualTo(State.REVERTED);
        assertThat(enforcer.outcome().reason()).contains("node n2");
        node.reachable = Set.of("node n2");
        restart();
        assertThat(update(WEB)).isEqualTo(State.REVERTED);
        assertThat(node.rules).isEqualTo(before);
        assertThat(node.events).containsOnlyOnce("firewall.reverted");

        enforcer.retry(inputs(WEB).files(), false);
        assertThat(activate(WEB)).contains("dport 80 ");
    }

    @Test
    void aPeerThatIsLostLaterRevertsNothing() throws Exception {
        var rules = activate(WEB);
        node.reachable = Set.of();

        assertThat(update(WEB)).isEqualTo(State.ACTIVE);
        assertThat(node.rules).isEqualTo(rules);
    }

    @Test
    void aLockoutIsLoadedOnlyByForce() throws Exception {
        var before = activate(ENABLED);
        node.logins = List.of(new Login(ip("10.0.0.50"), ip("10.0.0.1"), 22, "eth0"));

        assertThat(update(NO_SSH)).isEqualTo(State.REVERTED);
        assertThat(enforcer.outcome().reason()).contains("10.0.0.50 (port 22)");
        assertThat(node.rules).isEqualTo(before);

        enforcer.retry(inputs(NO_SSH).files(), true);
        assertThat(update(NO_SSH)).isEqualTo(State.ACTIVE);
        assertThat(node.rules).contains("dport 22 counter drop");
    }

    @Test
    void revertedRulesStillFollowTheNodeList() throws Exception {
        activate(ENABLED);
        update(WEB);
        node.reachable = Set.of();

        enforcer.update(new Inputs(Sites.withPeer("10.9.9.9"), new HostFiles(WEB, ""), Map.of(), Map.of()));

        assertThat(node.rules).contains("10.9.9.9").doesNotContain("dport 80 ");
    }

    @Test
    void aFailedLoadIsReportedOnceAndRetried() throws Exception {
        activate(ENABLED);
        node.broken = true;
        update(WEB);
        node.now = node.now.plus(DETECTION);

        assertThat(update(WEB)).isEqualTo(State.FAILED);
        assertThat(enforcer.outcome().host()).isTrue();
        assertThat(node.events).containsOnlyOnce("firewall.failed");
        node.broken = false;
        assertThat(activate(WEB)).contains("dport 80 ");
    }

    @Test
    void deletedTablesAreLoadedAgain() throws Exception {
        var rules = activate(WEB);
        node.rules = "";

        enforcer.checkTables();
        update(WEB);

        assertThat(node.rules).isEqualTo(rules);
        assertThat(node.events).contains("firewall.missing");
    }

    @Test
    void onlyANodeThatLoadedRulesRemovesThem() throws Exception {
        node.rules = "of another node";
        enforcer.remove();
        assertThat(node.rules).isEqualTo("of another node");

        activate(WEB);
        restart();
        enforcer.remove();
        assertThat(node.rules).isEmpty();
    }

    private static Inputs withGuest(String cluster, String guest) {
        return new Inputs(
                Sites.site(),
                new HostFiles(cluster, ""),
                Map.of(100L, guest),
                Map.of(100L, List.of(new GuestPort(0, "tap100i0", "02:00:00:00:00:01", List.of()))));
    }

    @Test
    void aFailureOfTheGuestsKeepsTheirRulesAndLoadsThoseOfTheHost() throws Exception {
        enforcer.update(withGuest(ENABLED, ENABLED));
        var before = node.guestRules;
        node.guestsBroken = true;

        enforcer.update(withGuest(WEB, WEB));
        assertThat(enforcer.outcome().state()).isEqualTo(State.FAILED);
        assertThat(enforcer.filters(100, withGuest(WEB, WEB))).isFalse();
        assertThat(node.rules).contains("dport 80 ");

        node.guestsBroken = false;
        restart();
        enforcer.update(new Inputs(Sites.site(), new HostFiles(WEB, ""), Map.of(), Map.of(), true, List.of("corrupt")));
        assertThat(enforcer.outcome().reason()).isEqualTo("corrupt");
        assertThat(node.guestRules).contains("tap100i0").isEqualTo(before);
    }

    @Test
    void aKernelWithoutBridgeSupportStillFiltersTheHost() throws Exception {
        var inputs = withGuest(ENABLED, ENABLED);
        node.bridges = false;
        enforcer.update(inputs);
        assertThat(enforcer.filters(100, inputs)).isFalse();
        assertThat(enforcer.outcome().reason()).contains("nf_conntrack_bridge");
        assertThat(node.tables()).containsExactly(Compiler.HOST_TABLE);

        node.bridges = true;
        enforcer.retry(inputs.files(), false);
        enforcer.update(inputs);
        assertThat(enforcer.filters(100, inputs)).isTrue();
    }
}
