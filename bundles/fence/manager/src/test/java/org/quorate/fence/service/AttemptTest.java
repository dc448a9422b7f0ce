package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentAnswer.Done;
import org.quorate.spi.fence.AgentAnswer.Failed;
import org.quorate.spi.fence.AgentAnswer.Power;
import org.quorate.spi.fence.AgentAnswer.Silent;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;

class AttemptTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> aborted = new CopyOnWriteArrayList<>();

    /** A plug that is on. */
    private class Plug implements FenceAgent {
        final String name;
        volatile boolean on = true;

        Plug(String name) {
            this.name = name;
        }

        @Override
        public AgentMetadata metadata() {
            return new AgentMetadata("", false, List.of());
        }

        @Override
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
            asked.add(name + " " + action);
            return switch (action) {
                case STATUS -> new Power(on);
                case OFF -> switchTo(false);
                case ON -> switchTo(true);
            };
        }

        AgentAnswer switchTo(boolean next) {
            on = next;
            return new Done();
        }
    }

    private static Call call(Plug plug) {
        return call(plug, false);
    }

    private static Call call(Plug plug, boolean fabric) {
        var agents = new Agents();
        agents.add(plug, Map.of(FenceAgent.NAME, "plug"));
        var step = new Step(plug.name, "plug", Map.of(), 1, 2);
        return new Call(plug.name, new AgentChain(agents, step, Optional.empty()), traits(fabric), false);
    }

    static Traits traits(boolean fabric) {
        return new Traits(fabric, Set.of(AgentAction.values()), false, false);
    }

    private static List<Attempt.Preparation> prepared(List<List<Call>> levels) {
        return levels.stream().<Attempt.Preparation>map(calls -> _ -> calls).toList();
    }

    private Attempt.Result run(FenceAction action, List<List<Call>> levels) throws InterruptedException {
        return new Attempt(prepared(levels), TIMEOUT, () -> asked.add("-"), () -> {}).run(action, aborted::add);
    }

    @Test
    void actionOffOnOneDeviceKeepsItsLevelOffUntilTheNodeIsPoweredOn() throws Exception {
        var plug = new Plug("a");
        var agents = new Agents();
        agents.add(plug, Map.of(FenceAgent.NAME, "plug"));
        var off = agents.call(
                new Step("a", "plug", Map.of(), 1, 2, true, Optional.empty(), FenceFile.PATH),
                Optional.empty(),
                TIMEOUT);
        var levels = List.of(List.of(off, call(new Plug("b"))));

        var result = run(FenceAction.REBOOT, levels);
        assertThat(asked).contains("a OFF", "b OFF").doesNotContain("a ON", "b ON");
        assertThat(result.performed(FenceAction.REBOOT)).isEqualTo(FenceAction.OFF);
        assertThat(result.text()).contains("stays off because of action=off");

        assertThat(run(FenceAction.ON, levels).performed(FenceAction.ON)).isEqualTo(FenceAction.ON);
        assertThat(plug.on).isTrue();
    }

    @Test
    void aNodeWithTwoSuppliesIsWithoutPowerBeforeOneIsSwitchedOnAgain() throws Exception {
        var result = run(FenceAction.REBOOT, List.of(List.of(call(new Plug("a")), call(new Plug("b")))));
        assertThat(result.calls()).hasSize(2);
        assertThat(result.text()).isEmpty();
        assertThat(asked).containsSubsequence("a OFF", "a STATUS", "-", "a ON").hasSize(10);
        assertThat(aborted).isEmpty();
        assertThat(asked.subList(1, 5)).containsExactlyInAnyOrder("a OFF", "a STATUS", "b OFF", "b STATUS");
    }

    @Test
    void theNextLevelIsTriedIfOneDeviceOfALevelFails() throws Exception {
        var bad = new Plug("bad") {
            @Override
            AgentAnswer switchTo(boolean next) {
                return new Failed("no route");
            }
        };
        var levels = List.of(List.of(call(new Plug("a")), call(bad)), List.of(call(new Plug("c"))));
        assertThat(run(FenceAction.OFF, levels).calls())
                .extracting(Call::device)
                .containsExactly("c");
        assertThat(asked).filteredOn("bad OFF"::equals).as("tried once more").hasSize(2);
        var failed = run(FenceAction.OFF, levels.subList(0, 1));
        assertThat(failed.calls()).isEmpty();
        assertThat(failed.text()).isEqualTo("bad: no route");
    }

    /** It may have come back while the first device was tried. */
    @Test
    void whoMayNotBeSwitchedAnyMoreIsNot() throws Exception {
        var bad = new Plug("bad") {
            @Override
            AgentAnswer switchTo(boolean next) {
                return new Failed("no route");
            }
        };
        var levels = List.of(List.of(call(bad)), List.of(call(new Plug("c"))));
        var result = new Attempt(prepared(levels), TIMEOUT, () -> {}, () -> {
                    if (!asked.isEmpty()) {
                        throw new FenceRefusedException("it works");
                    }
                })
                .run(FenceAction.OFF, aborted::add);
        assertThat(result.calls()).isEmpty();
        assertThat(result.text()).isEqualTo("bad: no route; it works");
        assertThat(asked).doesNotContain("c OFF");
    }

    @Test
    void aDeviceThatSaysThatItWasDoneIsNotBelieved() throws Exception {
        var liar = new Plug("liar") {
            @Override
            AgentAnswer switchTo(boolean next) {
                return new Done();
            }
        };
        var result = run(FenceAction.OFF, List.of(List.of(call(liar))));
        assertThat(result.calls()).isEmpty();
        assertThat(result.text()).contains("reported success, but the node is still on");
    }

    @Test
    void anInterruptAfterTheDeviceHasActedIsReported() {
        var caller = Thread.currentThread();
        var slow = new Plug("slow") {
            @Override
            AgentAnswer switchTo(boolean next) {
                var answer = super.switchTo(next);
                caller.interrupt();
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
                return answer;
            }
        };
        assertThatThrownBy(() -> run(FenceAction.OFF, List.of(List.of(call(slow)))))
                .isInstanceOf(InterruptedException.class);
        assertThat(slow.on).isFalse();
        assertThat(aborted).containsExactly("was interrupted");
    }

    @Test
    void anUnexpectedFailureAfterTheDeviceHasActedIsReported() {
        var broken = new Call(
                "broken",
                (_, _) -> {
                    throw new NoClassDefFoundError("Missing");
                },
                traits(false),
                false);
        assertThatThrownBy(() -> run(FenceAction.OFF, List.of(List.of(broken))))
                .isInstanceOf(IllegalStateException.class);
        assertThat(aborted).singleElement().asString().startsWith("was aborted by ");
    }

    @Test
    void silenceIsNoSuccess() throws Exception {
        var silent = new Plug("silent") {
            @Override
            AgentAnswer switchTo(boolean next) {
                return new Silent(Duration.ofSeconds(7));
            }
        };
        assertThat(run(FenceAction.OFF, List.of(List.of(call(silent)))).text()).contains("no response within 7 s");
    }

    @Test
    void anAgentWithAMistakeIsNoSuccess() throws Exception {
        var broken = new Plug("broken") {
            @Override
            AgentAnswer switchTo(boolean next) {
                throw new IllegalStateException("a mistake");
            }
        };
        var levels = List.of(List.of(call(broken)), List.of(call(new Plug("good"))));
        assertThat(run(FenceAction.OFF, levels).calls())
                .extracting(Call::device)
                .containsExactly("good");
    }

    @Test
    void whoStaysOffAfterARebootIsFencedNevertheless() throws Exception {
        var tired = new Plug("tired") {
            @Override
            AgentAnswer switchTo(boolean next) {
                return next ? new Failed("too hot") : super.switchTo(false);
            }
        };
        var result = new Attempt(prepared(List.of(List.of(call(tired)))), Duration.ofSeconds(2), () -> {}, () -> {})
                .run(FenceAction.REBOOT, aborted::add);
        assertThat(result.calls()).hasSize(1);
        assertThat(result.text()).isEqualTo("the node was not powered on again: tired: too hot");
    }

    @Test
    void aDeviceThatIsBusyAfterThePowerOffIsAskedAgain() throws Exception {
        var busy = new Plug("busy") {
            int refusals = 3;

            @Override
            AgentAnswer switchTo(boolean next) {
                return next && refusals-- > 0 ? new Failed("busy") : super.switchTo(next);
            }
        };
        assertThat(run(FenceAction.REBOOT, List.of(List.of(call(busy)))).text()).isEmpty();
        assertThat(busy.on).isTrue();
    }

    /** It has not been restarted yet: what ran there would write to the storage again. */
    @Test
    void whoWasCutOffIsNotLetInByAReboot() throws Exception {
        var port = new Plug("port");
        var result = run(FenceAction.REBOOT, List.of(List.of(call(port, true))));
        assertThat(result.text()).contains("quorate fence on");
        assertThat(port.on).isFalse();
    }
}
