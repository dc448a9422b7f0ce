package org.quorate.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;
import org.quorate.spi.ha.RuntimeMetadata.Option;

/**
 * Tests the guarantees that every resource runtime gives the HA manager. A subclass implements {@link #newRuntime} and
 * {@link #newResource}. Every call also fails its test if it throws, returns null, overruns its timeout, or reveals one
 * of the {@link #secrets}.
 */
@Timeout(300)
public abstract class ResourceRuntimeContract {
    /** The limit of {@code metadata} and {@code validate}. */
    private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(5);

    private static final int CALLERS = 4;
    private static final int ROUNDS = 2;

    private final List<TestResource> resources = new ArrayList<>();
    private @Nullable ResourceRuntime runtime;

    private enum Operation {
        MONITOR,
        START,
        STOP;

        ResourceAnswer on(ResourceRuntime runtime, Resource resource, Duration timeout) throws InterruptedException {
            return switch (this) {
                case MONITOR -> runtime.monitor(resource, timeout);
                case START -> runtime.start(resource, timeout);
                case STOP -> runtime.stop(resource, timeout);
            };
        }
    }

    /** Creates the runtime under test, as a node that has just started would. All instances share one machine. */
    protected abstract ResourceRuntime newRuntime() throws Exception;

    /** Creates a stopped resource with this name. The contract closes it after the test. */
    protected abstract TestResource newResource(String name) throws Exception;

    /** Returns resources that {@link ResourceRuntime#validate} must refuse. */
    protected List<Resource> invalidResources() {
        return List.of();
    }

    /** Returns values, such as passwords in options, that no message may contain. */
    protected List<String> secrets() {
        return List.of();
    }

    /** Returns the timeout of calls that must succeed. */
    protected Duration timeout() {
        return Duration.ofSeconds(20);
    }

    /** Returns the timeout of calls for a faulty resource. */
    protected Duration shortTimeout() {
        return Duration.ofSeconds(1);
    }

    /** Returns how long a call may overrun its timeout on a loaded machine. */
    protected Duration tolerance() {
        return Duration.ofSeconds(5);
    }

    @AfterEach
    final void closeResources() throws IOException {
        for (var resource : resources) {
            resource.close();
        }
    }

    @Test
    public final void metadataDescribesEachOptionOnce() throws Exception {
        var metadata = metadata();
        if (!metadata.equals(RuntimeMetadata.UNDECLARED)) {
            assertThat(metadata.description()).as("the runtime's description").isNotBlank();
        }
        assertThat(metadata.options())
                .as("option names")
                .extracting(Option::name)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("\\S+"));
        for (var option : metadata.options()) {
            assertThat(option.description())
                    .as("the description of %s", option.name())
                    .isNotBlank();
        }
    }

    @Test
    public final void aValidResourceIsAcceptedAndNotStarted() throws Exception {
        var resource = resource();
        var given = resource.resource().options().keySet();
        var metadata = metadata();
        assertThat(given)
                .as("the resource's options, which must include the required ones")
                .containsAll(metadata.options().stream()
                        .filter(Option::required)
                        .map(Option::name)
                        .toList());
        if (!metadata.acceptsOtherOptions()) {
            assertThat(given)
                    .as("the resource's options; the node accepts only declared ones")
                    .isSubsetOf(metadata.options().stream().map(Option::name).toList());
        }
        assertThat(validate(resource.resource())).as("the result of validate").isEmpty();
        assertInstances(resource, 0, "validate");
    }

    @Test
    public final void invalidResourcesAreRefused() throws Exception {
        for (var resource : invalidResources()) {
            assertThat(validate(resource))
                    .as("the problems of %s", resource.name())
                    .isNotEmpty();
        }
        // The node checks only the presence of required options, so validate must cope with anything else.
        var minimal = new HashMap<String, String>();
        metadata().options().stream().filter(Option::required).forEach(option -> minimal.put(option.name(), "?"));
        validate(new Resource("minimal", minimal));
    }

    @Test
    public final void monitorReportsTheStateWithoutChangingIt() throws Exception {
        var resource = resource();
        assertReaches(Operation.MONITOR, resource, false);
        assertReaches(Operation.START, resource, true);
        assertReaches(Operation.MONITOR, resource, true);
    }

    @Test
    public final void startAndStopChangeTheState() throws Exception {
        var resource = resource();
        for (int round = 0; round < ROUNDS; round++) {
            assertReaches(Operation.START, resource, true);
            assertReaches(Operation.STOP, resource, false);
        }
    }

    @Test
    public final void startAndStopAreIdempotent() throws Exception {
        var resource = resource();
        assertReaches(Operation.STOP, resource, false);
        assertReaches(Operation.START, resource, true);
        assertReaches(Operation.START, resource, true);
        assertReaches(Operation.STOP, resource, false);
        assertReaches(Operation.STOP, resource, false);
    }

    @Test
    public final void aCrashIsDetectedAndRecovered() throws Exception {
        var resource = resource();
        assertReaches(Operation.START, resource, true);
        resource.crash();
        assertThat(call(Operation.MONITOR, resource, timeout()))
                .as("MONITOR after a crash")
                .isNotEqualTo(new Running());
        assertReaches(Operation.STOP, resource, false);
        assertReaches(Operation.START, resource, true);
    }

    @Test
    public final void aNewRuntimeFindsWhatTheOldOneStarted() throws Exception {
        var resource = resource();
        assertReaches(Operation.START, resource, true);
        runtime = newRuntime();
        assertReaches(Operation.MONITOR, resource, true);
        assertReaches(Operation.START, resource, true);
        assertReaches(Operation.STOP, resource, false);
    }

    @Test
    public final void aFailedStartIsReportedAndCanBeStopped() throws Exception {
        var resource = resource();
        resource.inject(TestResource.Fault.START_FAILS);
        assertThat(call(Operation.START, resource, shortTimeout()))
                .as("START of a resource that fails")
                .isInstanceOf(Failed.class);
        assertReaches(Operation.STOP, resource, false);
    }

    @Test
    public final void aHangingStartTimesOutAndCanBeStopped() throws Exception {
        var resource = resource();
        resource.inject(TestResource.Fault.START_HANGS);
        assertThat(call(Operation.START, resource, shortTimeout()))
                .as("START of a resource that hangs")
                .isInstanceOf(Failed.class);
        assertReaches(Operation.STOP, resource, false);
    }

    @Test
    public final void stopIsVerified() throws Exception {
        var resource = resource();
        resource.inject(TestResource.Fault.IGNORES_STOP);
        assertReaches(Operation.START, resource, true);
        var answer = call(Operation.STOP, resource, shortTimeout());
        assertThat(answer).as("STOP of a resource that ignores it").isInstanceOfAny(Stopped.class, Failed.class);
        if (answer instanceof Stopped) {
            assertInstances(resource, 0, "STOP returned Stopped");
        }
    }

    @Test
    public final void anInterruptIsNotLost() throws Exception {
        var resource = resource();
        resource.inject(TestResource.Fault.START_HANGS);
        var complete = withDefaults(resource.resource());
        var instance = instance();
        ResourceAnswer answer = CheckedCalls.interrupted(
                "START",
                shortTimeout().plus(tolerance()),
                new Failed("interrupted", Remedy.HERE),
                () -> instance.start(complete, shortTimeout()));
        assertThat(checked(answer)).as("an interrupted START").isInstanceOf(Failed.class);
        assertReaches(Operation.STOP, resource, false);
    }

    @Test
    public final void resourcesAreIndependent() throws Exception {
        var first = resource();
        var second = resource();
        assertReaches(Operation.START, first, true);
        assertReaches(Operation.MONITOR, second, false);
        assertReaches(Operation.START, second, true);
        assertReaches(Operation.STOP, first, false);
        assertReaches(Operation.MONITOR, second, true);
    }

    @Test
    public final void concurrentCallsAreIndependent() throws Exception {
        instance();
        for (int i = 0; i < CALLERS; i++) {
            resource();
        }
        CheckedCalls.concurrently(CALLERS, index -> {
            for (int round = 0; round < ROUNDS; round++) {
                assertReaches(Operation.START, resources.get(index), true);
                assertReaches(Operation.STOP, resources.get(index), false);
            }
        });
    }

    private void assertReaches(Operation operation, TestResource resource, boolean running) throws Exception {
        ResourceAnswer expected = running ? new Running() : new Stopped();
        assertThat(call(operation, resource, timeout())).as("%s", operation).isEqualTo(expected);
        assertInstances(resource, running ? 1 : 0, operation + " returned " + (running ? "Running" : "Stopped"));
    }

    private static void assertInstances(TestResource resource, int expected, String after) throws Exception {
        assertThat(resource.instances()).as("running instances after %s", after).isEqualTo(expected);
    }

    private ResourceAnswer call(Operation operation, TestResource resource, Duration timeout) throws Exception {
        var complete = withDefaults(resource.resource());
        var instance = instance();
        return checked(CheckedCalls.call(
                operation.name(), timeout.plus(tolerance()), () -> operation.on(instance, complete, timeout)));
    }

    private List<String> validate(Resource resource) throws Exception {
        var complete = withDefaults(resource);
        var instance = instance();
        List<String> problems = CheckedCalls.call("validate()", DESCRIBE_TIMEOUT, () -> instance.validate(complete));
        problems.forEach(this::checkMessage);
        return problems;
    }

    private ResourceAnswer checked(ResourceAnswer answer) {
        if (answer instanceof Failed(var reason, var remedy)) {
            assertThat(remedy).as("the remedy of a failure").isNotNull();
            checkMessage(reason);
        }
        return answer;
    }

    private void checkMessage(String message) {
        assertThat(message).as("a message for the operator").isNotBlank();
        for (var secret : secrets()) {
            if (message.contains(secret)) {
                throw new AssertionError("a message reveals a secret: " + message.replace(secret, "***"));
            }
        }
    }

    private Resource withDefaults(Resource resource) throws Exception {
        Map<String, String> options = new HashMap<>(resource.options());
        for (var option : metadata().options()) {
            option.defaultValue().ifPresent(value -> options.putIfAbsent(option.name(), value));
        }
        return new Resource(resource.name(), options);
    }

    private RuntimeMetadata metadata() throws Exception {
        return CheckedCalls.call("metadata()", DESCRIBE_TIMEOUT, instance()::metadata);
    }

    private synchronized ResourceRuntime instance() throws Exception {
        if (runtime == null) {
            runtime = newRuntime();
        }
        return runtime;
    }

    private TestResource resource() throws Exception {
        var resource = newResource("contract" + (resources.size() + 1));
        resources.add(resource);
        return resource;
    }
}
