package com.example.matrix;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.Realm;
import org.quorate.condition.ClusterSingleton;
import org.quorate.events.Event;
import org.quorate.events.EventListener;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;
import org.quorate.health.Finding;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;
import org.quorate.spi.access.RealmException;
import org.quorate.spi.access.RealmPasswords;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.spi.compression.Compression;
import org.quorate.spi.engine.EngineContext;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;
import org.quorate.spi.health.HealthCheck;
import org.quorate.spi.history.PastEntry;
import org.quorate.spi.history.PastTrees;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.quorum.Abstention;
import org.quorate.spi.quorum.ImpairedVoters;
import org.quorate.spi.quorum.QuorumDevice;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.spi.storage.Allocation;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.spi.watchdog.Watchdog;
import org.quorate.spi.watchdog.WatchdogProvider;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;
import org.quorate.tree.TreeListener;

/** A working component for each extension point. The parameter of those that have one is {@code address}. */
public final class Extensions {
    private Extensions() {}

    @Component(property = FenceAgent.NAME + "=fence_acme")
    public static final class Agent implements FenceAgent {
        @Override
        public AgentMetadata metadata() {
            return new AgentMetadata(
                    "An example", false, List.of(new AgentMetadata.Parameter("address", List.of(), "of the device")));
        }

        @Override
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
            return new AgentAnswer.Power(true);
        }
    }

    @Component(property = ResourceRuntime.TYPE + "=acme")
    public static final class Resources implements ResourceRuntime {
        private static final String KEY = "com.example.matrix.running";

        @Override
        public RuntimeMetadata metadata() {
            return new RuntimeMetadata(
                    "An example", List.of(RuntimeMetadata.Option.required("address", "of the service")));
        }

        @Override
        public ResourceAnswer monitor(Resource resource, Duration timeout) {
            return Boolean.getBoolean(KEY) ? new ResourceAnswer.Running() : new ResourceAnswer.Stopped();
        }

        @Override
        public ResourceAnswer start(Resource resource, Duration timeout) {
            System.setProperty(KEY, "true");
            return new ResourceAnswer.Running();
        }

        @Override
        public ResourceAnswer stop(Resource resource, Duration timeout) {
            System.clearProperty(KEY);
            return new ResourceAnswer.Stopped();
        }
    }

    @Component(property = StorageDriver.TYPE + "=acme")
    public static final class Storage implements StorageDriver {
        @Override
        public Optional<StorageUsage> usage(StorageSettings storage) throws StorageException {
            if (!storage.keys().containsKey("address")) {
                throw new StorageException("the array is not set");
            }
            return Optional.of(new StorageUsage(4096, 0, 4096));
        }

        @Override
        public List<ListedVolume> list(StorageSettings storage) {
            return List.of();
        }

        @Override
        public Volume allocate(StorageSettings storage, Allocation request, StorageLock lock) throws StorageException {
            throw new StorageException("the array is read-only");
        }

        @Override
        public void free(StorageSettings storage, String name, StorageLock lock) {}
    }

    @Component(property = RealmPasswords.TYPE + "=acme")
    public static final class Passwords implements RealmPasswords {
        @Override
        public boolean isRight(Realm realm, String user, String password) throws RealmException {
            if (!realm.properties().containsKey("address")) {
                throw new RealmException("the directory is not set");
            }
            return false;
        }
    }

    @Component(property = WatchdogProvider.TYPE + "=acme", service = WatchdogProvider.class)
    public static final class Watchdogs implements WatchdogProvider, Watchdog {
        @Override
        public Watchdog watchdog(String device, Duration defaultTimeout) throws IOException {
            if (!device.equals("address")) {
                throw new IOException("no such device");
            }
            return this;
        }

        @Override
        public Duration timeout() {
            return Duration.ofMinutes(1);
        }

        @Override
        public void start() {}

        @Override
        public void feed() {}

        @Override
        public void stop() {}
    }

    @Component(property = {GuestRuntime.TYPE + "=lxc", "service.ranking:Integer=100"})
    public static final class Guests implements GuestRuntime {
        @Override
        public Optional<String> unavailable() {
            return Optional.empty();
        }

        @Override
        public Map<String, String> check(GuestSpec guest) {
            return Map.of();
        }

        @Override
        public Set<Long> running() {
            return Set.of();
        }

        @Override
        public Optional<GuestActivity> activity(long id) {
            return Optional.empty();
        }

        @Override
        public void start(GuestSpec guest, Consumer<String> log) {}

        @Override
        public boolean shutdown(long id, Duration timeout) {
            return true;
        }

        @Override
        public void stop(long id) {}

        @Override
        public GuestConsole console(long id, String kind, List<String> arguments) throws GuestException {
            throw new GuestException(GuestException.Kind.UNSUPPORTED, "no console");
        }
    }

    @Component
    public static final class Packer implements Compression {
        @Override
        public String name() {
            return "lzo2";
        }

        @Override
        public int model() {
            return 4;
        }

        @Override
        public int compress(byte[] in, int length, int level, byte[] out) {
            return -1;
        }

        @Override
        public int decompress(byte[] in, int at, int length, byte[] out) {
            return -1;
        }
    }

    @Component
    public static final class Operations implements OperationProvider {
        @Operation("Show the state of the example.")
        @Route("GET /cluster/acme")
        @Command("acme show")
        @ReadOnly
        public String show() {
            return "working";
        }
    }

    @Component(property = HealthCheck.NAME + "=acme")
    public static final class Check implements HealthCheck {
        @Override
        public List<Finding> check() {
            return List.of();
        }
    }

    @Component(immediate = true, property = HealthCheck.NAME + "=acme-leader")
    @ClusterSingleton
    public static final class Singleton implements HealthCheck {
        @Override
        public List<Finding> check() {
            return List.of();
        }
    }

    @Component
    public static final class Files implements FileCheck {
        @Override
        public List<String> files() {
            return List.of("acme.cfg");
        }

        @Override
        public List<FileProblem> check(String path, byte[] content) {
            return List.of();
        }
    }

    @Component
    public static final class References implements NodeReferences {
        @Override
        public void describe(NodeRename rename, RenameChanges changes) {
            changes.edit("acme.cfg", rename::replaceInList);
        }
    }

    @Component
    public static final class Metrics implements MetricSource {
        @Override
        public void collect(MetricSink sink) {
            sink.gauge("acme_up", "Whether it is up.", 1);
        }
    }

    @Component
    public static final class Renderer implements ResultRenderer {
        @Override
        public Optional<String> render(Object result) {
            return Optional.empty();
        }
    }

    @Component
    public static final class Recorder implements TreeRecorder {
        @Override
        public void recorded(TreeStep step) {}
    }

    @Component(property = "service.ranking:Integer=-100")
    public static final class Past implements PastTrees {
        @Override
        public Optional<PastEntry> entry(long inode) {
            return Optional.empty();
        }

        @Override
        public Optional<PastEntry> child(long parent, String name) {
            return Optional.empty();
        }

        @Override
        public List<PastEntry> list(long inode) {
            return List.of();
        }

        @Override
        public Optional<byte[]> content(long inode) {
            return Optional.empty();
        }
    }

    @Component
    public static final class Abstainer implements Abstention {
        @Override
        public String reason() {
            return "it is an example";
        }
    }

    @Component
    public static final class Voters implements ImpairedVoters {
        @Override
        public Map<Integer, String> impaired() {
            return Map.of();
        }
    }

    @Component
    public static final class Device implements QuorumDevice {
        @Override
        public Optional<Report> report() {
            return Optional.empty();
        }
    }

    @Component
    public static final class Listener implements QuorumListener {
        @Override
        public void quorumChanged(QuorumStatus status) {}
    }

    @Component
    public static final class Changes implements TreeListener {
        @Override
        public void changed(long inode) {}

        @Override
        public void nameChanged(long parentInode, String name) {}

        @Override
        public void allChanged() {}
    }

    @Component
    public static final class Events implements EventListener {
        @Override
        public void recorded(Event event) {}
    }

    @Component
    public static final class Engine implements ServiceEngine {
        @Override
        public int serviceId() {
            return 100;
        }

        @Override
        public void attached(EngineContext context) {}

        @Override
        public void detached() {}

        @Override
        public void syncBegin(RingId ring, List<Integer> transitional, List<Integer> members) {}

        @Override
        public void syncProcess() {}

        @Override
        public void syncActivate() {}

        @Override
        public void syncAbort() {}

        @Override
        public void delivered(int function, int senderNodeId, ByteBuffer message) {}
    }

    @Component(property = PeerService.NAME + "=acme/1")
    public static final class Peer implements PeerService {
        @Override
        public void serve(PeerConnection connection) {}
    }

    @Component(
            service = ShellCommand.class,
            property = {"osgi.command.scope=gogoacme", "osgi.command.function=greet"})
    public static final class ShellCommand {
        public String greet() {
            return "hello";
        }
    }

    @Component(
            service = RestResource.class,
            property = {"osgi.jakartars.resource=true"})
    @Path("/cluster/acme-resource")
    public static final class RestResource {
        @GET
        public String get() {
            return "served";
        }
    }

    @Component(service = Servlet.class, property = "osgi.http.whiteboard.servlet.pattern=/acme/*")
    public static final class Page extends HttpServlet {
        private static final long serialVersionUID = 1;

        @Override
        public void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getWriter().write("served");
        }
    }
}
