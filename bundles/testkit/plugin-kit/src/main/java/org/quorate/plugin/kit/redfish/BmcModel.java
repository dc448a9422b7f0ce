package org.quorate.plugin.kit.redfish;

import java.util.List;
import java.util.stream.Collectors;

/** The resources of a simulated BMC, after DMTF's schemas (DSP0268) and the vendors' manuals. */
public enum BmcModel {
    /** Redirects to paths with a trailing slash, and returns absolute locations. */
    ILO4("1", "/", "/redfish/v1/SessionService/Sessions", 200, 400, "On ForceOff ForceRestart Nmi PushPowerButton"),
    /** Reports errors by message identifier only. */
    ILO5(
            "1",
            "",
            "/redfish/v1/SessionService/Sessions",
            200,
            400,
            "On ForceOff GracefulShutdown ForceRestart Nmi PushPowerButton"),
    /** Has its own path for sessions, and answers a redundant reset with 409. */
    IDRAC(
            "System.Embedded.1",
            "",
            "/redfish/v1/Sessions",
            204,
            409,
            "On ForceOff ForceRestart GracefulShutdown PushPowerButton Nmi PowerCycle"),
    /** Lists the reset types in an ActionInfo resource, and accepts a redundant reset. */
    OPENBMC(
            "system",
            "",
            "/redfish/v1/SessionService/Sessions",
            200,
            200,
            "ForceOff PowerCycle Nmi On ForceOn ForceRestart GracefulRestart GracefulShutdown");

    static final String ROOT = "/redfish/v1";
    static final String SYSTEMS = ROOT + "/Systems";
    static final String RESET = "/Actions/ComputerSystem.Reset";
    static final String ACTION_INFO = "/ResetActionInfo";

    final String systemId;
    final String slash;
    final String sessions;
    final int resetStatus;
    final int redundantResetStatus;
    final List<String> resetTypes;

    BmcModel(
            String systemId,
            String slash,
            String sessions,
            int resetStatus,
            int redundantResetStatus,
            String resetTypes) {
        this.systemId = systemId;
        this.slash = slash;
        this.sessions = sessions;
        this.resetStatus = resetStatus;
        this.redundantResetStatus = redundantResetStatus;
        this.resetTypes = List.of(resetTypes.split(" "));
    }

    String root() {
        return """
            {"@odata.id": "/redfish/v1/", "@odata.type": "#ServiceRoot.v1_0_0.ServiceRoot", "Id": "RootService",
             "Name": "Root Service", "RedfishVersion": "1.0.0", "Systems": %s, "Links": {"Sessions": %s}}""".formatted(link(SYSTEMS), link(sessions));
    }

    String systems(List<String> paths) {
        return """
            {"@odata.id": "%s", "@odata.type": "#ComputerSystemCollection.ComputerSystemCollection",
             "Name": "Computer Systems", "Members@odata.count": %d, "Members": [%s]}""".formatted(
                SYSTEMS + slash, paths.size(), paths.stream().map(this::link).collect(Collectors.joining(", ")));
    }

    String system(String path, String state, List<String> types) {
        var allowed = this == OPENBMC
                ? "\"@Redfish.ActionInfo\": \"" + path + ACTION_INFO + "\""
                : "\"ResetType@Redfish.AllowableValues\": " + array(types);
        return """
            {"@odata.id": "%s", "@odata.type": "#ComputerSystem.v1_0_1.ComputerSystem", "Id": "%s", "Name": "System",
             "SystemType": "Physical", "PowerState": "%s",
             "Actions": {"#ComputerSystem.Reset": {"target": "%s", %s}}}""".formatted(path + slash, path.substring(SYSTEMS.length() + 1), state, path + RESET + slash, allowed);
    }

    String actionInfo(String path, List<String> types) {
        return """
            {"@odata.id": "%s", "@odata.type": "#ActionInfo.v1_1_2.ActionInfo", "Id": "ResetActionInfo", "Name": "Reset",
             "Parameters": [{"Name": "ResetType", "Required": true, "DataType": "String", "AllowableValues": %s}]}""".formatted(path + ACTION_INFO, array(types));
    }

    String error(String id, String message) {
        var info = switch (this) {
            case ILO4 -> "\"MessageID\": \"Base.0.10.%s\"".formatted(id);
            case ILO5 -> "\"MessageId\": \"Base.1.4.%s\"".formatted(id);
            case IDRAC, OPENBMC -> "\"MessageId\": \"Base.1.8.%s\", \"Message\": \"%s\"".formatted(id, message);
        };
        return """
            {"error": {"code": "Base.1.0.GeneralError", "message": "See ExtendedInfo.", "@Message.ExtendedInfo": [{%s}]}}""".formatted(info);
    }

    String link(String path) {
        return "{\"@odata.id\": \"" + path + slash + "\"}";
    }

    private static String array(List<String> texts) {
        return texts.stream().collect(Collectors.joining("\", \"", "[\"", "\"]"));
    }
}
