package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.containment.PluginFaults;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.manager.Duty;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;
import org.quorate.spi.ha.RuntimeMetadata.Option;

/** Options, updates, and runtimes that throw, return null or block. */
@SuppressWarnings("NullAway") // the runtimes violate their contract
@Tag("slow")
class RuntimesTest {
    private static final Map<String, String> PROPERTIES = Map.of(ResourceRuntime.TYPE, "vm");
    private static final Duration SHORT = Duration.ofMillis(10);

    private final ProcessMemory memory =
            new ProcessMemory(NodeLifecycle.current(), UUID.randomUUID().toString());
    private final Runtimes runtimes = runtimes(SHORT);
    private final List<String> log = new ArrayList<>();
    private final OptionCheck options = new OptionCheck(runtimes, log::add);
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();

    private class Vendor implements ResourceRuntime {
        private final String method;
        private final String fault;

        Vendor(String method, String fault) {
            this.method = method;
            this.fault = fault;
        }

        private <T> T result(String called, T normal) {
            if (!called.equals(method)) {
                return normal;
            }
            if (fault.equals("error")) {
                throw new NoClassDefFoundError("Missing");
            }
            if (fault.equals("block")) {
                unblocked.join(); // ignores interrupts
            }
            return null;
        }

        @Override
        public RuntimeMetadata metadata() {
            var declared = List.of(Option.required("image", "disk image"), Option.defaulted("cores", "CPUs", "1"));
            return result("metadata", new RuntimeMetadata("Machines", declared));
        }

        @Override
        public List<String> validate(Resource resource) {
            boolean valid = resource.options().get("cores").matches("[0-9]+");
            return result("validate", valid ? List.of() : List.of("cores must be a number"));
        }

        @Override
        public ResourceAnswer monitor(Resource resource, Duration timeout) {
            return result("monitor", new Running());
        }

        @Override
        public ResourceAnswer start(Resource resource, Duration timeout) {
            calls.add("start cores=" + resource.options().get("cores"));
            return result("start", new Running());
        }

        @Override
        public ResourceAnswer stop(Resource resource, Duration timeout) {
            calls.add("stop");
            return result("stop", new Stopped());
        }
    }

    @AfterEach
    void releaseBlockedCalls() {
        unblocked.complete(true);
        PluginFaults.clear(Vendor.class.getName());
    }

    private static ResourceAnswer call(Runtimes on, Duty duty) {
        var answer = new CompletableFuture<ResourceAnswer>();
        on.begin(duty, "vm:1", Map.of("image", "a"), answer::complete);
        return answer.join();
    }

    private static void assertUnknown(ResourceAnswer answer, String text) {
        assertThat(answer).isInstanceOfSatisfying(Failed.class, failed -> {
            assertThat(failed.reason()).contains(text);
            assertThat(failed.remedy())
                    .as("any other remedy can count as stopped")
                    .isEqualTo(Remedy.HERE);
        });
    }

    private static ResourceConfig service(RequestedState state, Map<String, String> options) {
        return new ResourceConfig("vm", "1", state, 1, 1, true, options);
    }

    private static ResourceConfig service(Map<String, String> options) {
        return service(RequestedState.STARTED, options);
    }

    @ParameterizedTest
    @CsvSource({
        "START, start, error, threw", "START, start, null, returned null", "START, start, block, did not return",
        "STOP, stop, error, threw", "STOP, stop, null, returned null", "STOP, stop, block, did not return",
        "PROBE, monitor, error, threw", "PROBE, monitor, null, returned null", "PROBE, monitor, block, did not return",
        "START, metadata, error, threw", "START, metadata, null, returned null"
    })
    void aFaultIsAFailureThatNamesThePlugin(Duty duty, String method, String fault, String text) {
        runtimes.add(new Vendor(method, fault), PROPERTIES);
        assertUnknown(call(runtimes, duty), "ResourceRuntime." + method + " " + text);
        assertThat(PluginFaults.last(Vendor.class.getName())).isPresent();
    }

    @Test
    void aServiceNeverCountsAsStoppedWhileAnAbandonedStartCanTakeEffect() {
        var blocking = new Vendor("start", "block");
        runtimes.add(blocking, PROPERTIES);
        assertUnknown(call(runtimes, Duty.START), "did not return");
        assertUnknown(call(runtimes, Duty.STOP), "an earlier start or stop has not returned");

        runtimes.remove(blocking);
        runtimes.close();
        assertUnknown(call(runtimes, Duty.STOP), "has not returned");

        var afterUpdates = runtimes(SHORT);
        afterUpdates.add(new Vendor("", ""), PROPERTIES);
        assertUnknown(call(afterUpdates, Duty.STOP), "has not returned");
        assertUnknown(call(afterUpdates, Duty.PROBE), "has not returned");
        assertThat(calls).containsExactly("start cores=1");

        unblocked.complete(true);
        var waiting = runtimes(Duration.ofMinutes(1));
        waiting.add(new Vendor("", ""), PROPERTIES);
        assertThat(call(waiting, Duty.STOP)).isEqualTo(new Stopped());
    }

    @Test
    void aBlockedProbeDoesNotPreventAStop() {
        runtimes.add(new Vendor("monitor", "block"), PROPERTIES);
        assertUnknown(call(runtimes, Duty.PROBE), "did not return");
        assertUnknown(call(runtimes, Duty.PROBE), "an earlier probe has not returned");
        assertThat(call(runtimes, Duty.STOP)).isEqualTo(new Stopped());
    }

    @Test
    void aProbeThatFailsBecauseOfAnUpdateIsRepeated() {
        runtimes.add(
                new Vendor("", "") {
                    @Override
                    public ResourceAnswer monitor(Resource resource, Duration timeout) {
                        runtimes.remove(this);
                        Thread.ofVirtual().start(() -> runtimes.add(new Vendor("", ""), PROPERTIES));
                        return new Failed("closed", Remedy.HERE);
                    }
                },
                PROPERTIES);
        assertThat(call(runtimes, Duty.NONE)).isEqualTo(new Running());
    }

    @Test
    void aChangeThatAddsAProblemIsRefused() throws Exception {
        options.checkChange(null, service(Map.of("any", "thing"))); // this node has no runtime
        runtimes.add(new Vendor("", ""), PROPERTIES);
        options.checkChange(null, service(Map.of("image", "a")));
        assertThatThrownBy(() -> options.checkChange(null, service(Map.of("imgae", "a"))))
                .hasMessageContainingAll("vm:1: unknown option 'imgae'", "the required option 'image' is missing");
        assertThatThrownBy(() ->
                        options.checkChange(service(Map.of("image", "a")), service(Map.of("image", "a", "cores", "x"))))
                .hasMessage("vm:1: cores must be a number");

        var invalid = Map.of("x", "1", "y", "2");
        options.checkChange(service(invalid), service(RequestedState.STOPPED, invalid));
        options.checkChange(service(invalid), service(Map.of("x", "1")));

        var placeholder = service(RequestedState.IGNORED, Map.of());
        options.checkChange(null, placeholder);
        assertThatThrownBy(() -> options.checkChange(placeholder, service(Map.of())))
                .hasMessageContaining("'image'");
    }

    @Test
    void aRuntimeThatOnlyWarnsIsConfiguredStepByStep() throws Exception {
        runtimes.add(new Vendor("", ""), Map.of(ResourceRuntime.TYPE, "vm", ResourceRuntime.WARN_ONLY, "true"));
        var invalid = service(Map.of("image", "a", "cores", "x"));
        options.checkChange(null, service(Map.of()));
        options.checkChange(service(RequestedState.IGNORED, Map.of()), service(Map.of()));
        options.checkChange(service(Map.of()), invalid);
        options.checkChange(invalid, service(Map.of()));

        options.poll("vm: 1\n");
        options.poll("vm: 1\n");
        assertThat(log).singleElement().asString().contains("the required option 'image' is missing");
    }

    @ParameterizedTest
    @CsvSource({"validate, error", "validate, null", "validate, block", "metadata, block"})
    void aFaultyValidationRefusesTheChange(String method, String fault) {
        runtimes.add(new Vendor(method, fault), PROPERTIES);
        assertThatThrownBy(() -> options.checkChange(null, service(Map.of("image", "a"))))
                .hasMessageContainingAll("the options cannot be checked", "ResourceRuntime." + method);
    }

    @Test
    void aWaitingServiceNamesItsMissingPlugin() {
        var waiting = new HaService("vm:1", ServiceState.RECOVERY, "", RequestedState.STARTED, "n1 has not reported");
        var status = new HaStatus("n1", List.of(), List.of(waiting), "");
        assertThat(options.annotate(status).services().getFirst().problem())
                .isEqualTo("this node has no plugin for services of type 'vm'; n1 has not reported");
        runtimes.add(new Vendor("", ""), PROPERTIES);
        assertThat(options.annotate(status)).isEqualTo(status);
    }

    @Test
    void invalidOptionsInTheFileAreReportedOnceWithTheirLine() {
        runtimes.add(new Vendor("", ""), PROPERTIES);
        for (int poll = 0; poll < 3; poll++) {
            options.poll("vm: 1\n\timage a\n\tcorse 2\n");
        }
        var problem =
                "ha/resources.cfg: line 3: unknown option 'corse'; remove it ('quorate ha types' lists the options)";
        assertThat(log).containsExactly("vm:1: " + problem);
        var running = new HaService("vm:1", ServiceState.STARTED, "n1", RequestedState.STARTED, "");
        var status = new HaStatus("n1", List.of(), List.of(running), "");
        assertThat(options.annotate(status).services().getFirst().problem()).isEqualTo(problem);

        options.poll("vm: 1\n\timage a\n");
        options.poll("vm: 1\n\timage a\n");
        assertThat(options.annotate(status)).isEqualTo(status);
    }

    @Test
    void aRuntimeHasItsOwnTimesAndTellsAProbeFromAMonitor() {
        runtimes.add(
                new Vendor("", "") {
                    @Override
                    public Optional<Duration> timeout(Resource resource, Operation operation) {
                        return Optional.of(Duration.ofMinutes(operation == Operation.PROBE ? 1 : 2));
                    }

                    @Override
                    public Optional<Duration> monitorInterval(Resource resource) {
                        return Optional.of(Duration.ofSeconds(30));
                    }

                    @Override
                    public ResourceAnswer monitor(Resource resource, Duration timeout) {
                        calls.add("probe " + timeout);
                        return new ResourceAnswer.Running();
                    }

                    @Override
                    public ResourceAnswer monitor(Resource resource, Duration timeout, Duration interval) {
                        calls.add("monitor " + timeout + " " + interval);
                        return new ResourceAnswer.Running();
                    }
                },
                PROPERTIES);
        for (var duty : List.of(Duty.PROBE, Duty.NONE)) {
            var done = new CompletableFuture<ResourceAnswer>();
            runtimes.begin(duty, "vm:a", Map.of(), done::complete);
            done.join();
        }
        assertThat(calls).containsExactly("probe PT1M", "monitor PT2M PT30S");
        assertThat(runtimes.monitorInterval("vm:a")).contains(Duration.ofSeconds(30));
    }

    private Runtimes runtimes(Duration timeout) {
        return new Runtimes(new GuardedRuntime.Timing(timeout, Duration.ofSeconds(10)), memory, () -> 0);
    }
}
