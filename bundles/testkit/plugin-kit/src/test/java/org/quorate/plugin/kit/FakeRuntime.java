package org.quorate.plugin.kit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.quorate.plugin.kit.TestResource.Fault;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;
import org.quorate.spi.ha.RuntimeMetadata.Option;

/** A runtime for services in memory, with at most one planted bug. */
final class FakeRuntime implements ResourceRuntime {
    static final String TOKEN = "hunter2";

    /** A bug, the check that must catch it, and a part of that check's message. */
    enum Bug {
        DUPLICATE_OPTION("metadataDescribesEachOptionOnce", "option names"),
        REFUSES_ALL("aValidResourceIsAcceptedAndNotStarted", "the result of validate"),
        ACCEPTS_ALL("invalidResourcesAreRefused", "the problems of web"),
        VALIDATE_THROWS("invalidResourcesAreRefused", "NumberFormatException"),
        MONITOR_STARTS("monitorReportsTheStateWithoutChangingIt", "MONITOR"),
        STOP_LEAVES_RUNNING("startAndStopChangeTheState", "after STOP returned Stopped"),
        RETURNS_NULL("startAndStopChangeTheState", "START returned null"),
        THROWS_ERROR("startAndStopChangeTheState", "START threw java.lang.NoClassDefFoundError"),
        STARTS_TWICE("startAndStopAreIdempotent", "after START returned Running"),
        TRUSTS_ITS_MEMORY("aCrashIsDetectedAndRecovered", "MONITOR after a crash"),
        KNOWS_ONLY_ITS_OWN("aNewRuntimeFindsWhatTheOldOneStarted", "MONITOR"),
        DOES_NOT_VERIFY_START("aFailedStartIsReportedAndCanBeStopped", "START of a resource that fails"),
        REVEALS_TOKEN("aFailedStartIsReportedAndCanBeStopped", "reveals a secret"),
        IGNORES_TIMEOUT("aHangingStartTimesOutAndCanBeStopped", "did not return within"),
        DOES_NOT_VERIFY_STOP("stopIsVerified", "after STOP returned Stopped"),
        SWALLOWS_INTERRUPT("anInterruptIsNotLost", "swallowed an interrupt"),
        STOPS_ALL("resourcesAreIndependent", "MONITOR"),
        SHARES_SERVICE("concurrentCallsAreIndependent", "concurrent callers");

        final String check;
        final String message;

        Bug(String check, String message) {
            this.check = check;
            this.message = message;
        }
    }

    static final class Service implements TestResource {
        private final String name;
        private final AtomicInteger copies = new AtomicInteger();
        private volatile @Nullable Fault fault;

        Service(String name) {
            this.name = name;
        }

        @Override
        public Resource resource() {
            return new Resource(name, Map.of("port", "80", "token", TOKEN));
        }

        @Override
        public int instances() {
            return copies.get();
        }

        @Override
        public void crash() {
            copies.set(0);
        }

        @Override
        public void inject(Fault value) {
            fault = value;
        }
    }

    private final Map<String, Service> machine;
    private final @Nullable Bug bug;
    private final Set<String> started = ConcurrentHashMap.newKeySet();
    private final CountDownLatch overlap = new CountDownLatch(2);
    private volatile String selected = "";

    FakeRuntime(Map<String, Service> machine, @Nullable Bug bug) {
        this.machine = machine;
        this.bug = bug;
    }

    @Override
    public RuntimeMetadata metadata() {
        return new RuntimeMetadata(
                "Services in memory",
                List.of(
                        Option.required("port", "TCP port"),
                        Option.optional(bug == Bug.DUPLICATE_OPTION ? "port" : "token", "API token"),
                        Option.defaulted("user", "account", "nobody")));
    }

    @Override
    public List<String> validate(Resource resource) {
        var port = resource.options().getOrDefault("port", "");
        boolean valid = bug == Bug.VALIDATE_THROWS ? Integer.parseInt(port) > 0 : port.matches("\\d+");
        valid &= resource.options().containsKey("user") && bug != Bug.REFUSES_ALL;
        return valid || bug == Bug.ACCEPTS_ALL ? List.of() : List.of("port must be a number");
    }

    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout) throws InterruptedException {
        if (bug == Bug.MONITOR_STARTS) {
            return start(resource, timeout);
        }
        boolean running = service(resource).instances() > 0;
        if (bug == Bug.TRUSTS_ITS_MEMORY || bug == Bug.KNOWS_ONLY_ITS_OWN) {
            running = started.contains(resource.name()) && (running || bug == Bug.TRUSTS_ITS_MEMORY);
        }
        return running ? new Running() : new Stopped();
    }

    @Override
    @SuppressWarnings("NullAway") // the planted bug
    public ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException {
        if (bug == Bug.RETURNS_NULL) {
            return null;
        } else if (bug == Bug.THROWS_ERROR) {
            throw new NoClassDefFoundError("com/example/Client");
        }
        var service = service(resource);
        if (service.fault == Fault.START_FAILS && bug != Bug.DOES_NOT_VERIFY_START) {
            return new Failed(bug == Bug.REVEALS_TOKEN ? "failed: " + resource : "exit code 1", Remedy.HERE);
        }
        service.copies.updateAndGet(copies -> bug == Bug.STARTS_TWICE ? copies + 1 : 1);
        started.add(resource.name());
        return service.fault == Fault.START_HANGS ? awaitStart(timeout) : new Running();
    }

    private ResourceAnswer awaitStart(Duration timeout) throws InterruptedException {
        try {
            var _ = new CountDownLatch(1)
                    .await(bug == Bug.IGNORES_TIMEOUT ? Long.MAX_VALUE : timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            if (bug != Bug.SWALLOWS_INTERRUPT) {
                throw e;
            }
        }
        return new Failed("timed out", Remedy.HERE);
    }

    @Override
    public ResourceAnswer stop(Resource resource, Duration timeout) throws InterruptedException {
        var service = service(resource);
        if (service.fault == Fault.IGNORES_STOP) {
            return bug == Bug.DOES_NOT_VERIFY_STOP ? new Stopped() : new Failed("still running", Remedy.HERE);
        }
        if (bug == Bug.STOPS_ALL) {
            machine.values().forEach(Service::crash);
        } else if (bug != Bug.STOP_LEAVES_RUNNING) {
            service.crash();
        }
        started.remove(resource.name());
        return new Stopped();
    }

    private Service service(Resource resource) throws InterruptedException {
        var name = resource.name();
        if (bug == Bug.SHARES_SERVICE) {
            selected = name;
            overlap.countDown();
            overlap.await();
            name = selected;
        }
        return Objects.requireNonNull(machine.get(name));
    }
}
