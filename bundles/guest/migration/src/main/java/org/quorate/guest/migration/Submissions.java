package org.quorate.guest.migration;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.ha.HighAvailability;
import org.quorate.pve.formats.GuestType;
import org.quorate.tasks.Tasks;

/** Checks an operator's request, and starts the task that migrates the guest or passes the request to HA. */
record Submissions(Services services, Migrator migrator, Tasks tasks, Supplier<Optional<HighAvailability>> ha) {

    String submit(Caller caller, String type, long id, String target, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        var defaults = services.view().datacenter();
        var request = Request.parse(type, id, target, parameters, defaults);
        request.authorize(caller, parameters, defaults);
        Plan.checkNodes(services, request);
        if (isManaged(request)) {
            return submitToHa(caller, request, parameters);
        }
        new Plan(services, request); // Refuses a locked or running guest before there is a task.
        var taskType = request.type() == GuestType.QEMU ? "qmigrate" : "vzmigrate";
        Tasks.Stoppable work = log -> migrator.migrate(request, log);
        return start(taskType, caller, request, work);
    }

    /** Reads the file, so that a guest stays managed while this node's HA bundle is stopped. */
    private boolean isManaged(Request request) throws GuestException {
        var id = request.type().haId(request.guest());
        boolean configured = services.view()
                .haResources()
                .find(id)
                .filter(section -> !"ignored".equals(section.properties().get("state")))
                .isPresent();
        // HA can be disarmed with the mode ignore. It can also be behind the file.
        return configured
                && ha.get()
                        .map(service ->
                                service.manages(id) || !service.configuration().containsKey(id))
                        .orElse(true);
    }

    private String submitToHa(Caller caller, Request request, Map<String, String> parameters) throws GuestException {
        for (var key : Request.TRANSFER) {
            if (parameters.containsKey(key)) {
                throw Plan.refusal(
                        request,
                        Kind.INVALID,
                        "HA manages it and cannot apply " + key + "; omit it, or remove the guest from HA");
            }
        }
        var manager = ha.get()
                .orElseThrow(
                        () -> Plan.refusal(request, Kind.CONFLICT, "HA manages it, but does not run on this node"));
        var service = request.type().haId(request.guest());
        return start("hamigrate", caller, request, log -> {
            manager.migrate(service, request.target());
            log.accept("requested that HA migrates " + service + " to node " + request.target()
                    + "; see 'ha-manager status'");
        });
    }

    private String start(String type, Caller caller, Request request, Tasks.Work work) throws GuestException {
        try {
            return tasks.run(type, Long.toString(request.guest()), caller.getName(), work);
        } catch (IOException e) {
            throw Plan.refusal(request, Kind.FAILED, "cannot start the task: " + Failures.describe(e));
        }
    }
}
