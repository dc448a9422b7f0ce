package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.LocalState.Condition;

class DutyTest {
    private static final Place SELF = new Place("n1", "new");
    private static final Map<String, String> OPTIONS = Map.of("port", "80");

    /** Claims are those of nodes, the oldest first; "old" is one of n1 before it booted, "other" one with other options. */
    @ParameterizedTest
    @CsvSource({
        // whoever does not know whether it runs looks first
        "STARTED,       n1, '',     UNKNOWN,  PROBE",
        "STARTED,       n2, n2,     UNKNOWN,  PROBE",
        // a claim before a start, and only the oldest counts
        "REQUEST_START, n1, '',     STOPPED,  CLAIM",
        "REQUEST_START, n1, n1,     STOPPED,  START",
        "REQUEST_START, n1, n1 n2,  STOPPED,  START",
        "REQUEST_START, n1, n2 n1,  STOPPED,  NONE",
        "RELOCATE,      n1, n2,     STOPPED,  CLAIM",
        "STARTED,       n1, old,    STOPPED,  CLAIM",
        // the process began anew, and the service went on
        "STARTED,       n1, n1,     UNKNOWN,  START",
        "STARTED,       n1, n1,     RUNNING,  NONE",
        // what fails is stopped and started again, or left to others
        "STARTED,       n1, n1,     BROKEN,   STOP",
        "STARTED,       n1, n1,     GIVEN_UP, NONE",
        "RELOCATE,      n2, n1,     GIVEN_UP, STOP",
        // it is stopped before the claim is given back
        "RELOCATE,      n2, n1 n2,  RUNNING,  STOP",
        "RELOCATE,      n2, n1 n2,  UNKNOWN,  STOP",
        "RELOCATE,      n2, n1 n2,  STOPPED,  RELEASE",
        "REQUEST_STOP,  '', n1,     RUNNING,  STOP",
        "STOPPED,       '', n1,     STOPPED,  RELEASE",
        "STARTED,       n2, n2 n1,  UNKNOWN,  RELEASE",
        // nobody may have two: somebody started it by hand, or said that this node was off
        "STARTED,       n2, n2,     RUNNING,  STOP",
        "FENCE,         n2, n2,     RUNNING,  STOP",
        "STARTED,       n1, n2 n1,  RUNNING,  STOP",
        // before it is known who has it, nothing is stopped
        "RECOVERY,      n2, '',     RUNNING,  NONE",
        "FREEZE,        n1, n1,     RUNNING,  NONE",
        "IGNORED,       '', '',     RUNNING,  NONE",
        // other options: started anew with them
        "STARTED,       n1, other,  RUNNING,  STOP",
        "STARTED,       n1, other,  STOPPED,  RELEASE",
        "STARTED,       n1, other,  GIVEN_UP, STOP"
    })
    void followsFromPlanClaimsAndWhatRuns(
            ServiceState state, String node, String claims, Condition condition, Duty expected) {
        var assignment = new Assignment(state, node, "", Set.of(), 0, "");
        var known = new LocalState(condition, Optional.empty(), 0, 0);
        assertThat(Duty.of(assignment, OPTIONS, claims(claims), SELF, known)).isEqualTo(expected);
    }

    private static List<Claim> claims(String names) {
        return Arrays.stream(names.split(" "))
                .filter(name -> !name.isEmpty())
                .map(name -> switch (name) {
                    case "old" -> new Claim("n1", "old", 1, OPTIONS);
                    case "other" -> new Claim("n1", "new", 1, Map.of());
                    default -> new Claim(name, "new", 1, OPTIONS);
                })
                .toList();
    }
}
