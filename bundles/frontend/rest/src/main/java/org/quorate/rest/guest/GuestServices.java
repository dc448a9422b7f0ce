package org.quorate.rest.guest;

import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.access.Caller;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.Guests;
import org.quorate.guest.Migrations;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.mode.PassiveMode;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.FeatureServices;
import org.quorate.tasks.Tasks;
import org.quorate.timeseries.TimeSeries;

/** Gives the routes of guests their services. Each is optional, so that guests can be read while one is missing. */
@Component(service = GuestServices.class)
public final class GuestServices {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int FAILED = 500;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int UNAVAILABLE = 503;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Tasks tasks;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable TimeSeries series;

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public GuestServices(@Reference Demands demands) {
        this.demands = demands;
    }

    /** One call of a service, with the caller and the undeclared parameters of a request. */
    interface Call<T> {
        T run(Caller caller, Map<String, String> parameters) throws GuestException, InterruptedException;
    }

    Optional<Guests> findGuests() {
        return demands.find(Guests.class);
    }

    Guests guests() {
        return FeatureServices.of(demands, Guests.class, Subsystem.GUESTS).get();
    }

    Migrations migrations() {
        return FeatureServices.of(demands, Migrations.class, Subsystem.GUESTS).get();
    }

    Tasks tasks() {
        return required(tasks, "org.quorate.tasks");
    }

    TimeSeries series() {
        return required(series, "org.quorate.timeseries");
    }

    /** Returns how to reach the console of a running guest, or fails with the status for the reason. */
    public GuestConsole console(SecurityContext security, String type, long id, List<String> arguments)
            throws InterruptedException {
        return call(
                security,
                OpenParameters.of(Map.of()),
                (caller, _) -> guests().console(caller, type, id, "terminal", arguments));
    }

    private static <T> T required(@Nullable T service, String bundle) {
        if (service == null) {
            throw new ApiException(
                    UNAVAILABLE,
                    "this request needs the bundle " + bundle + "; " + PassiveMode.orElse("start it on this node"));
        }
        return service;
    }

    /** Makes a call, and translates its failure to a status. */
    static <T> T call(SecurityContext security, OpenParameters parameters, Call<T> call) throws InterruptedException {
        try {
            return call.run((Caller) security.getUserPrincipal(), parameters.values());
        } catch (GuestException e) {
            var message = String.valueOf(e.getMessage());
            throw switch (e.kind()) {
                case INVALID -> ApiException.invalid(culprit(message, parameters.values()), message);
                case NOT_FOUND -> new ApiException(NOT_FOUND, message);
                case DENIED -> new ApiException(FORBIDDEN, message);
                case CONFLICT -> ApiException.conflict(message);
                case UNSUPPORTED -> new ApiException(NOT_IMPLEMENTED, message);
                case FAILED -> new ApiException(FAILED, message);
            };
        }
    }

    /** Returns the first parameter that a message names. */
    private static String culprit(String message, Map<String, String> parameters) {
        return Pattern.compile("[^\\w-]+")
                .splitAsStream(message)
                .filter(parameters::containsKey)
                .findFirst()
                .orElse("parameters");
    }
}
