package quorate.notifications.operations;

import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Allowed;

/** The permission checks that {@link Allowed} cannot express, because any one of several privileges suffices. */
final class Access {
    static final String PATH = "/mapping/notifications";
    static final String AUDIT = "Mapping.Audit";
    static final String MODIFY = "Mapping.Modify";
    static final String USE = "Mapping.Use";

    private Access() {}

    static void requireAny(Caller caller, String... privileges) {
        if (Stream.of(privileges).noneMatch(privilege -> caller.may(privilege, PATH))) {
            throw OperationException.forbidden(String.join(" or ", privileges) + " on " + PATH);
        }
    }

    /** A target lets the caller send requests from the nodes. */
    static void requireNetwork(Caller caller) {
        if (!caller.may("Sys.AccessNetwork", "/") && !(caller.may("Sys.Audit", "/") && caller.may("Sys.Modify", "/"))) {
            throw OperationException.forbidden("Sys.AccessNetwork, or Sys.Audit and Sys.Modify, on /");
        }
    }
}
