package org.quorate.rest.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.ConfigurationTrials;
import org.quorate.config.CorosyncConf;
import org.quorate.config.Problem;
import org.quorate.config.SharedConfiguration;
import org.quorate.pve.formats.Digest;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/config/corosync}: plans and applies a {@code corosync.conf}, which can hold the key and name programs to run as root. */
@Component(service = CorosyncResource.class)
@JakartarsResource
@Path("cluster/config/corosync")
public final class CorosyncResource {
    private static final String FILE = "corosync.conf";

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ActiveConfiguration configuration;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable SharedConfiguration shared;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ConfigurationTrials trials;

    /** A configuration that awaits confirmation, with the seconds until this node reverts, and the reasons not to confirm yet. */
    public record Trial(long version, long remaining, List<String> objections) implements Reply {}

    /**
     * The configuration of this node. A standalone node has no version.
     *
     * @param content only for root-equivalent callers, like the digest
     * @param outcome how the last trial has ended
     * @param refused why a newer file is not in use
     */
    public record State(
            Optional<Long> version,
            Optional<String> content,
            Optional<String> digest,
            Optional<Trial> trial,
            Optional<String> outcome,
            List<String> refused)
            implements Reply {}

    /** One step of a plan. */
    public record Step(String moment, String what, String before, String after) implements Reply {}

    /** The steps to a configuration, and its problems. With an error, there are no steps. */
    public record Steps(List<Step> steps, List<FileReplies.LineProblem> problems) implements Reply {}

    /** The parameter {@code content}. */
    public static final class Text {
        @FormParam("content")
        @Field(value = "the whole new corosync.conf", pattern = "(?s).*", rule = "text", longest = 262_144)
        String content = "";
    }

    private interface Call {
        void run() throws ConfigurationException, InterruptedException;
    }

    private static <T> T running(@Nullable T service) {
        if (service == null) {
            throw ApiException.conflict("this node has no shared corosync.conf; create or join a cluster first");
        }
        return service;
    }

    private static void call(Call call) throws InterruptedException {
        try {
            call.run();
        } catch (ConfigurationException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Returns the configuration in use, and the state of a trial. */
    @GET
    @Allowed(FilePaths.AUDIT)
    public State state(@Context SecurityContext caller) {
        var active = Optional.ofNullable(configuration);
        var cluster = active.map(ActiveConfiguration::cluster);
        var content = cluster.filter(_ -> ((Caller) caller.getUserPrincipal()).isRootEquivalent())
                .map(config -> config.document().text());
        var service = Optional.ofNullable(trials);
        return new State(
                cluster.map(ClusterConfig::configVersion),
                content,
                content.map(text -> Digest.of(text.getBytes(UTF_8))),
                service.flatMap(ConfigurationTrials::pending)
                        .map(pending ->
                                new Trial(pending.version(), pending.remaining().toSeconds(), pending.objections())),
                service.flatMap(ConfigurationTrials::lastOutcome),
                active.map(ActiveConfiguration::refused).orElse(List.of()));
    }

    /** Returns the steps from the configuration in use to another one. Changes nothing. */
    @POST
    @Path("plan")
    @ReadOnly
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public Steps plan(@BeanParam Text text) throws IOException {
        var active = running(configuration);
        var file = Files.createTempFile("corosync", ".conf");
        try {
            Files.write(file, text.content.getBytes(UTF_8));
            var plan = active.plan(file);
            var problems = new ArrayList<FileReplies.LineProblem>();
            if (Long.compareUnsigned(plan.nextVersion(), plan.version()) <= 0) {
                problems.add(FileReplies.LineProblem.of(
                        0,
                        false,
                        "the cluster will refuse this file, because its config_version is not higher than "
                                + Long.toUnsignedString(plan.version()) + "; increase it"));
            }
            ClusterConfig.parse(text.content, FILE)
                    .warnings()
                    .forEach(warning -> problems.add(FileReplies.LineProblem.of(0, false, warning)));
            return new Steps(
                    plan.steps().stream()
                            .map(step -> new Step(step.moment().toString(), step.what(), step.before(), step.after()))
                            .toList(),
                    problems);
        } catch (ConfigurationException e) {
            return new Steps(
                    List.of(),
                    e.problems().stream().map(CorosyncResource::error).toList());
        } finally {
            Files.delete(file);
        }
    }

    private static FileReplies.LineProblem error(Problem problem) {
        var unplaced = new Problem("", 0, problem.key(), problem.found(), problem.message(), problem.nextStep());
        return FileReplies.LineProblem.of(
                problem.line(), true, unplaced.toString().substring(": ".length()));
    }

    /** Applies a configuration with a higher {@code config_version} on all nodes, permanently or on trial. */
    @PUT
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void apply(
            @BeanParam Text text,
            @FormParam("confirm-within")
                    @Field(
                            value =
                                    "seconds after which the nodes revert unless the change is confirmed; default: permanent",
                            least = 5,
                            most = 86_400,
                            optional = true)
                    @Nullable
                    Integer seconds,
            @BeanParam DigestParameter digest)
            throws InterruptedException {
        digest.check(FILE, running(configuration).cluster().document().text().getBytes(UTF_8));
        call(() -> {
            var next = CorosyncConf.parse(text.content, FILE);
            if (seconds == null) {
                running(shared).replace(next);
            } else {
                running(trials).begin(next, Duration.ofSeconds(seconds));
            }
        });
    }

    /** Makes the configuration on trial permanent. */
    @POST
    @Path("confirm")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void confirm(
            @FormParam("force")
                    @Field(value = "confirm even if a node is missing or the ring has not switched", optional = true)
                    @Nullable
                    Boolean force)
            throws InterruptedException {
        call(() -> running(trials).confirm(Boolean.TRUE.equals(force)));
    }

    /** Discards the configuration on trial. Needs no quorum. */
    @POST
    @Path("revert")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void revert() throws InterruptedException {
        call(() -> running(trials).revert());
    }
}
