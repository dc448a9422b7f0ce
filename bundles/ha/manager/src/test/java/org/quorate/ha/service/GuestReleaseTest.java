package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Order.Kind;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;

class GuestReleaseTest {
    private static boolean isReady(ServiceState state, Kind kind, Request... requests) throws HaRefusedException {
        var assignment = new Assignment(state, "n1", "", Set.of(), 0, "", new Order(kind, 1, "n2", "n1", false, 0, -1));
        var plan = new Plan(new TreeMap<>(Map.of("ct:201", assignment)), Set.of());
        return GuestRelease.isReady("ct:201", List.of(requests), plan);
    }

    @Test
    void aGuestStaysManagedFromTheRequestOfAMoveUntilItHasStarted() throws HaRefusedException {
        assertThatThrownBy(() -> isReady(ServiceState.STARTED, Kind.STAY, new Request.Relocate("ct:201", "n1")))
                .hasMessageContainingAll("ct:201 is moving to n1", "repeat the command");
        assertThatThrownBy(() -> isReady(ServiceState.RELOCATE, Kind.MOVE)).hasMessageContaining("is moving to n1");
        assertThat(isReady(ServiceState.REQUEST_START, Kind.STAY)).isFalse();
        assertThat(isReady(ServiceState.STARTED, Kind.STAY, new Request.Relocate("ct:202", "n1")))
                .isTrue();
    }

    @Test
    void otherServicesAreRemovedAtAnyTime() throws HaRefusedException {
        assertThat(isReady(ServiceState.REQUEST_START, Kind.NONE)).isTrue();
    }
}
