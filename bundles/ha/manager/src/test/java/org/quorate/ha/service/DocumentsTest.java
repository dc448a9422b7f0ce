package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.ServiceState;
import org.quorate.ha.control.GuestStatus;
import org.quorate.ha.control.NodeDocument;
import org.quorate.ha.control.Owner;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Disarm;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Readiness;
import org.quorate.ha.manager.Report;
import org.quorate.ha.manager.Site;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

class DocumentsTest {
    @Test
    void whatIsWrittenIsRead() {
        var plan = new Plan(
                new TreeMap<>(Map.of(
                        "ocf:a", new Assignment(ServiceState.STARTED, "n1", "n3", Set.of(), 7, ""),
                        "ocf:b", new Assignment(ServiceState.ERROR, "", "", Set.of("n1", "n2"), 0, "no \"port\""))),
                Set.of());
        assertThat(Documents.readPlan(Documents.write(plan, "n3"))).isEqualTo(plan);
        assertThat(Documents.readMaster(Documents.write(plan, "n3"))).isEqualTo("n3");
        var node = new NodeDocument(
                true,
                true,
                "boot",
                125,
                Map.of(
                        "ocf:a",
                        new Report.Running(true),
                        "ocf:b",
                        new Report.Stopped(),
                        "ocf:e",
                        new Report.NotStopped("it is busy", 2),
                        "ocf:c",
                        new Report.Unclear("it hangs"),
                        "ocf:d",
                        new Report.NotStarted("no port", Remedy.ELSEWHERE)),
                Map.of("ocf:a", 7L, "ocf:b", 0L, "ocf:c", 8L, "ocf:d", 0L, "ocf:e", 0L),
                new NodeDocument.Startup(44, 245, Set.of("ocf:a"), Set.of("n2", "n3"), Set.of("n3")));
        var owner = new Owner(Set.of("n1", "n2"), true);
        assertThat(Documents.readOwner(Documents.write(owner))).contains(owner);
        assertThat(Documents.readNode(Documents.write(node))).isEqualTo(node);
        var options = Map.of("agent", "test:Web", "port", "80");
        assertThat(Documents.readOptions(Documents.writeOptions(options))).isEqualTo(options);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{\"service_status\":[]}",
                "{\"service_status\":{\"ocf:a\":1,\"ocf:b\":{\"state\":\"new\"}}}",
                "{\"service_status\":{\"ocf:a\":{\"state\":7}}}",
                "{\"service_status\":{\"ocf:a\":{\"state\":\"none\",\"failed_nodes\":\"n2\"}}}"
            })
    void whatCannotBeReadIsAsIfItWereNotThere(String text) {
        assertThat(Documents.readPlan(text.getBytes(UTF_8))).isEqualTo(Plan.NONE);
        assertThat(Documents.readNode(text.getBytes(UTF_8)))
                .isEqualTo(new NodeDocument(false, false, "", 0, Map.of(), Map.of(), NodeDocument.Startup.NONE));
        assertThat(Documents.readOwner(text.getBytes(UTF_8))).isEmpty();
    }

    @Test
    void readsTheStatusOfRelease010() {
        var status = """
                {"mode":"active","ready":true,"boot":"b","watchdog":0,
                "results":{"ocf:a":{"state":"unclear","problem":"busy","question":7}}}""";
        assertThat(Documents.readNode(status.getBytes(UTF_8)))
                .isEqualTo(new NodeDocument(
                        true,
                        true,
                        "b",
                        0,
                        Map.of("ocf:a", new Report.Unclear("busy")),
                        Map.of("ocf:a", 7L),
                        NodeDocument.Startup.NONE));
    }

    @Test
    void writesAFailedStopInTheStateThatRelease010Knows() {
        var status = new NodeDocument(
                true,
                true,
                "b",
                0,
                Map.of("ocf:a", new Report.NotStopped("busy", 3)),
                Map.of(),
                NodeDocument.Startup.NONE);
        assertThat(new String(Documents.write(status), UTF_8)).contains("\"state\":\"unclear\",\"problem\":\"busy\"");
    }

    /** What Proxmox VE's own manager leaves there. */
    @Test
    void statesThatAreOthersWordsAreRead() {
        var plan = Documents.readPlan("""
                {"master_node":"n1","timestamp":1,"node_status":{"n1":"online"},"service_status":{
                "vm:100":{"state":"started","node":"n1","running":1,"uid":"abc","failed_nodes":["n2",3]}}}""".getBytes(UTF_8));
        assertThat(plan.services())
                .containsEntry("vm:100", new Assignment(ServiceState.STARTED, "n1", "", Set.of("n2", "3"), 0, ""));
    }

    @Test
    void guestsAndDisarmingSurviveInKeysOfTheirOwn() {
        var order = new Order(Order.Kind.MOVE, 7, "n1", "n2", true, 1, 5);
        var move = new Assignment(ServiceState.RELOCATE, "n2", "", Set.of(), 0, "", order);
        var plan = new Plan(
                new TreeMap<>(Map.of("vm:100", move)), Set.of(), Optional.of(new Disarm(DisarmMode.IGNORE, false)));
        assertThat(Documents.readPlan(Documents.write(plan, "n1"))).isEqualTo(plan);
        var guests = new GuestStatus(
                GuestStatus.Mode.EVACUATED,
                Set.of("vm"),
                Map.of("vm:100", new Site.Outcome(7, "no route")),
                Set.of("vm:101"),
                Map.of("vm:102", new Readiness("not mounted", true), "vm:103", Readiness.READY));
        var node = new NodeDocument(
                true, true, "boot", 0, Map.of(), Map.of(), NodeDocument.Startup.NONE, guests, true, true, "it is busy");
        assertThat(Documents.readNode(Documents.write(node))).isEqualTo(node);
    }
}
