package org.quorate.group.host;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.TransportSession;

/** Keeps the last state of a plugin's links, so that any thread can read it without calling the plugin. */
final class PluginLinks {
    private volatile List<LinkStatus> links = List.of();
    private volatile Map<Integer, String> problems = Map.of();
    private volatile List<AuthenticationFailures> failures = List.of();

    List<AuthenticationFailures> failures() {
        return failures;
    }

    List<LinkStatus> links() {
        return links;
    }

    Map<Integer, String> problems() {
        return problems;
    }

    /**
     * Copies the state, because a collection can be plugin code and can contain null.
     *
     * @param returnedNull receives the operation that returned null
     */
    boolean read(TransportSession plugin, Consumer<String> returnedNull) {
        var status = plugin.links();
        var reasons = plugin.linkProblems();
        if (status == null || reasons == null) {
            returnedNull.accept(status == null ? "TransportSession.links" : "TransportSession.linkProblems");
            return false;
        }
        var copy = List.copyOf(status);
        for (var link : copy) {
            Objects.requireNonNull(link.address(), "the address of a link is null");
            Objects.requireNonNull(link.quality(), "the quality of a link is null");
        }
        failures = List.copyOf(plugin.authenticationFailures());
        links = copy;
        problems = Map.copyOf(reasons);
        return true;
    }
}
