package __package__;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.ParameterRule;

/** Controls a power switch whose outlets are HTTP resources: GET returns "on" or "off", and PUT sets the state. */
@Component(property = FenceAgent.NAME + "=fence___word__")
public final class __Name__Agent implements FenceAgent {
    @Override
    public AgentMetadata metadata() {
        return new AgentMetadata(
                "Power switch with an HTTP interface",
                false,
                List.of(
                        new Parameter("url", List.of(), "Base URL of the switch"),
                        new Parameter("password", List.of(), "Bearer token"),
                        new Parameter("plug", List.of("port"), "Number of the outlet")));
    }

    @Override
    public List<ParameterRule> parameterRules() {
        return List.of(
                ParameterRule.required("url"),
                ParameterRule.required("password").asSecret(),
                ParameterRule.defaulted("plug", "1"));
    }

    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var client = HttpClient.newHttpClient();
        try {
            var outlet = HttpRequest.newBuilder(URI.create(parameters.get("url") + "/outlets/" + parameters.get("plug")))
                    .header("Authorization", "Bearer " + parameters.get("password"));
            if (action == AgentAction.STATUS) {
                return new AgentAnswer.Power(isOn(client, outlet, deadline));
            }
            boolean on = action == AgentAction.ON;
            send(client, outlet.copy().PUT(BodyPublishers.ofString(on ? "on" : "off")), deadline);
            // Report success only if the device confirms it: HA then starts the node's services elsewhere.
            return isOn(client, outlet, deadline) == on
                    ? new AgentAnswer.Done()
                    : new AgentAnswer.Failed("the outlet did not change its state");
        } catch (TimeoutException e) {
            return new AgentAnswer.Silent(timeout);
        } catch (IOException e) {
            return new AgentAnswer.Failed(parameters.get("url") + ": " + e.getMessage());
        } catch (IllegalArgumentException e) { // its message could contain the password
            return new AgentAnswer.Failed("url, plug or password is not valid in an HTTP request");
        } finally {
            client.shutdownNow();
        }
    }

    private static boolean isOn(HttpClient client, HttpRequest.Builder outlet, long deadline)
            throws IOException, InterruptedException, TimeoutException {
        return switch (send(client, outlet, deadline).strip()) {
            case "on" -> true;
            case "off" -> false;
            default -> throw new IOException("the switch reports neither on nor off");
        };
    }

    private static String send(HttpClient client, HttpRequest.Builder request, long deadline)
            throws IOException, InterruptedException, TimeoutException {
        try {
            var response = client.sendAsync(request.build(), BodyHandlers.ofString())
                    .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (response.statusCode() / 100 != 2) {
                throw new IOException("the switch returned HTTP status " + response.statusCode());
            }
            return response.body();
        } catch (ExecutionException e) {
            throw new IOException("the request failed: " + e.getCause(), e);
        }
    }
}
