package org.quorate.shell.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.junit.jupiter.api.Test;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.spi.command.CommandFailedException;

class QuorumGuardTest {
    private static final Impact DANGEROUS = new Impact(true, List.of("First.", "Second."));

    private final List<String> shown = new ArrayList<>();

    private static <T> T returning(Class<T> type, Object value) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> value));
    }

    private void check(Impact impact, boolean confirmed, boolean answer) throws CommandFailedException {
        var operator = new Operator() {
            @Override
            public void warn(String line) {
                shown.add(line);
            }

            @Override
            public boolean confirm(String question) {
                shown.add(question);
                return answer;
            }
        };
        QuorumGuard.check(
                returning(CommandSession.class, operator),
                returning(QuorumAdvisor.class, impact),
                confirmed,
                QuorumAdvisor::ofStopping);
    }

    @Test
    void aDeclinedActionFails() {
        assertThatThrownBy(() -> check(DANGEROUS, false, false)).hasMessage("cancelled; nothing was changed");
        assertThat(shown).containsExactly("WARNING: First.", "Second.", "Continue?");
    }

    @Test
    void aHarmlessImpactIsShownWithoutAQuestion() throws CommandFailedException {
        check(new Impact(false, List.of("First.")), false, false);
        assertThat(shown).containsExactly("First.");
    }

    @Test
    void aConfirmedActionIsNotAskedAgain() throws CommandFailedException {
        check(DANGEROUS, true, false);
        assertThat(shown).isEmpty();
    }
}
