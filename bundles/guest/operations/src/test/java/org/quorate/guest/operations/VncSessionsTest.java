package org.quorate.guest.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.operations.LocalCaller;

class VncSessionsTest {
    private final VncSessions sessions = new VncSessions();

    @Test
    void aTicketIsForOneUserAndVmAndExpires() {
        var session = sessions.open(new LocalCaller("ann@pve"), 100);
        assertThat(session.accepts("ann@pve", 100, session.ticket)).isTrue();
        assertThat(session.accepts("ann@pve!ci", 100, session.ticket)).isFalse();
        assertThat(session.accepts("ann@pve", 101, session.ticket)).isFalse();
        assertThat(session.accepts("ann@pve", 100, session.password)).isFalse();
        assertThatThrownBy(() -> session.serve(Path.of("unused"), Duration.ZERO, _ -> true))
                .hasMessageContaining("no client");
        assertThat(session.accepts("ann@pve", 100, session.ticket)).isFalse();
    }

    @Test
    void tokensShareTheLimitOfTheirUser() {
        var open = IntStream.range(0, VncSessions.MAX_PER_USER)
                .mapToObj(token -> sessions.open(new LocalCaller("ann@pve!t" + token), 100))
                .toList();
        assertThatThrownBy(() -> sessions.open(new LocalCaller("ann@pve"), 100)).hasMessageContaining("close one");
        assertThat(sessions.open(new LocalCaller("bob@pve"), 100).port).isEqualTo(5916);
        sessions.remove(open.getFirst());
        assertThat(sessions.open(new LocalCaller("ann@pve"), 100).port).isEqualTo(5900);
    }
}
