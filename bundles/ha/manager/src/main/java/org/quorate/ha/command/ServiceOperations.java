package org.quorate.ha.command;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Numeric;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Reads and changes the services in {@code ha/resources.cfg}. */
@Component
public final class ServiceOperations extends HaProvider implements OperationProvider {
    private static final String GUEST = "(vm|ct):.*";

    /** The configuration of a service, including the options of its runtime. */
    public record Resource(
            String sid,
            String type,
            @JsonName("max_restart") Optional<Numeric> maxRestart,
            @JsonName("max_relocate") Optional<Numeric> maxRelocate,
            Optional<Numeric> failback,
            Optional<Map<String, String>> errors,
            String digest,
            @Inline({"state", "group", "comment"}) Map<String, String> values)
            implements Reply {
        static Resource of(HaSection section) {
            var values = new HashMap<>(section.values());
            values.replace("state", "enabled", "started");
            return new Resource(
                    section.id(),
                    section.type(),
                    SectionValues.text(section, "max_restart").map(Numeric::new),
                    SectionValues.text(section, "max_relocate").map(Numeric::new),
                    SectionValues.flag(section, "failback"),
                    SectionValues.errors(section),
                    section.digest(),
                    values);
        }
    }

    /** A removed service, and whether HA stops it. */
    public record Removal(String service, boolean stops) {}

    /** Creates the operations. */
    @Activate
    public ServiceOperations(@Reference Demands demands) {
        super(demands);
    }

    @Operation("List the configured HA services.")
    @Route(value = "GET /cluster/ha/resources", view = "replies")
    @Command(value = "ha list", view = "replies")
    @Command(value = "ha-manager config", view = "config")
    @Allowed(AUDIT)
    public List<HaSection> list(@Field("only services of this type") Optional<String> type) {
        return sections(HaFile.RESOURCES)
                .filter(section -> type.map(section.type()::equals).orElse(true))
                .toList();
    }

    @Operation("Show the configuration of an HA service.")
    @Route("GET /cluster/ha/resources/{sid}")
    @Command("ha show {sid}")
    @Allowed(AUDIT)
    public Resource show(@Field(ServiceId.HELP) ServiceId sid) {
        return Resource.of(configured(sid).orElseThrow(() -> missing("resource", sid.text())));
    }

    @Operation("Add an HA service, such as vm:100.")
    @Route("POST /cluster/ha/resources")
    @Command(value = "ha-manager add {sid}", fixed = "options", view = "done")
    @Allowed(CONSOLE)
    public void add(OperationContext context, @Field(ServiceId.HELP) ServiceId sid, ServiceKeys keys)
            throws HaRefusedException, InterruptedException {
        ServiceKeys.authorize(keys.given().keySet(), context.caller());
        var id = sid.hasType()
                ? sid.text()
                : guest(context.caller(), sid.text())
                        .or(() -> keys.type().map(type -> type + ":" + sid.text()))
                        .orElseThrow(() -> unknown(context, sid));
        keys.checkType(id);
        if (context.isCommand() && isMissingGuest(context, id)) {
            throw OperationException.notFound("guest " + id);
        }
        ha().configure(id, keys.given(), true);
        warn(context, id, keys.given());
    }

    @Operation("Add an HA service.\nOther keys go to its runtime, as in agent=heartbeat:apache; 'ha types' lists them.")
    @Command("ha add {SERVICE-ID} {KEY=VALUE...}")
    public void addWithOptions(OperationContext context, ServiceKeys.Assignments keys)
            throws HaRefusedException, InterruptedException {
        var id = resolve(context, keys.sid());
        ha().configure(id, keys.given(), true);
        if (isMissingGuest(context, id)) {
            context.warn("warning: guest " + id + " does not exist; create it, or remove the service");
        }
        warn(context, id, keys.given());
    }

    /** Reports the given values that have no effect. The releases store them. */
    private void warn(OperationContext context, String id, Map<String, String> given) {
        var errors = configured(new ServiceId(id)).map(HaSection::errors).orElse(Map.of());
        given.forEach((key, value) -> {
            if (errors.containsKey(key)) {
                context.warn("warning: " + errors.get(key));
            } else if (id.matches(GUEST) && !value.isEmpty() && !ServiceKeys.OF_MANAGER.contains(key)) {
                context.warn("warning: a guest has no option '" + key + "'; remove it with '" + key + "='");
            }
        });
    }

    private boolean isMissingGuest(OperationContext context, String id) {
        return id.matches(GUEST)
                && !guest(context.caller(), id.substring("vm:".length())).equals(Optional.of(id));
    }

    @Operation("Change an HA service.\nOmitted keys are unchanged.")
    @Route("PUT /cluster/ha/resources/{sid}")
    @Command(
            value = "ha-manager set {sid}",
            fixed = {"options", "type"},
            view = "done")
    @Allowed(CONSOLE)
    public void set(
            OperationContext context, @Field(ServiceId.HELP) ServiceId sid, ServiceKeys keys, UpdateParameters update)
            throws HaRefusedException, InterruptedException {
        var changes = keys.given();
        if (context.isCommand()) {
            changes.putAll(update.changes(changes, ServiceKeys.OF_MANAGER::contains));
        } else {
            update.deleted().forEach(key -> changes.put(key, "")); // as in release 0.1.0, this overrides a given value
        }
        ServiceKeys.authorize(changes.keySet(), context.caller());
        var id = resolve(context, sid);
        keys.checkType(id);
        update(context, HaFile.RESOURCES, id, changes, update.digest());
        warn(context, id, changes);
    }

    @Operation("Change an HA service or the options of its runtime.\nKEY= removes a key.")
    @Command("ha set {SERVICE-ID} {KEY=VALUE...}")
    public void setWithOptions(OperationContext context, ServiceKeys.Assignments keys)
            throws HaRefusedException, InterruptedException {
        var id = resolve(context, keys.sid());
        ha().configure(id, keys.given(), false);
        warn(context, id, keys.given());
    }

    @Operation("Remove an HA service.\nA guest keeps running; any other service is stopped.")
    @Route(value = "DELETE /cluster/ha/resources/{sid}", fixed = "keep-running", view = "noReply")
    @Command(value = "ha remove {sid}", view = "note")
    @Command(value = "ha-manager remove {sid}", defaults = "purge=1", fixed = "keep-running", view = "stopNote")
    @Allowed(CONSOLE)
    public Removal remove(
            OperationContext context,
            @Field(ServiceId.HELP) ServiceId sid,
            @Field("also remove the service from the rules") boolean purge,
            @Name("keep-running") @Field("leave the service in its current state") boolean keepRunning)
            throws HaRefusedException, InterruptedException {
        if (purge && keepRunning) {
            throw OperationException.invalid("purge", "cannot be combined with --keep-running");
        }
        var id = resolve(context, sid);
        boolean stops = !keepRunning && !ha().activity().guests().contains(id);
        if (keepRunning) {
            ha().release(id);
        } else if (purge) {
            ha().editor().purge(id);
        } else {
            ha().remove(id);
        }
        return new Removal(id, stops);
    }

    static List<Resource> replies(List<HaSection> result) {
        return result.stream()
                .sorted(Comparator.comparing(HaSection::id))
                .map(Resource::of)
                .toList();
    }

    static ProgramResult config(List<HaSection> result) {
        return ProgramResult.of(ProgramResult.OK, HaManagerText.sections(result, HaSection::id), result);
    }

    static void noReply() {}

    /** Reports on standard error what becomes of the service. Standard output stays empty, as in release 0.1.0. */
    static ProgramResult note(Removal result, boolean keepRunning) {
        var note = result.service + " was removed from HA and "
                + (result.stops
                        ? "is stopped if it runs; 'quorate ha remove --keep-running' avoids that\n"
                        : "stays in its current state\n");
        return keepRunning ? done() : new ProgramResult(ProgramResult.OK, "", note, Optional.empty());
    }

    static ProgramResult stopNote(Removal result) {
        return result.stops ? note(result, false) : done();
    }
}
