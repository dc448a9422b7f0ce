package __package__.core;

import __package__.api.Appliance;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Reads the appliance's state over HTTP. A change of the settings creates a new instance. */
@Component(configurationPid = "__package__")
@Designate(ocd = HttpAppliance.Settings.class)
public final class HttpAppliance implements Appliance {
    /** The node validates the settings against this description, and the console generates a form from it. */
    @ObjectClassDefinition(name = "__Name__ appliance")
    public @interface Settings {
        @AttributeDefinition(name = "URL", description = "Returns a JSON object with the field 'state'")
        String url() default "";

        @AttributeDefinition(name = "Timeout", description = "In seconds", min = "1", max = "30")
        int timeout_seconds() default 5;

        /** The leading underscore keeps the secret out of the service properties. */
        @AttributeDefinition(name = "API token", type = AttributeType.PASSWORD)
        String _token() default "";
    }

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient client = HttpClient.newHttpClient();
    private final Settings settings;

    @Activate
    public HttpAppliance(Settings settings) {
        this.settings = settings;
    }

    @Override
    public String state() throws InterruptedException {
        if (settings.url().isEmpty()) {
            return "not configured";
        }
        try {
            var request = HttpRequest.newBuilder(URI.create(settings.url()))
                    .header("Authorization", "Bearer " + settings._token())
                    .timeout(Duration.ofSeconds(settings.timeout_seconds()))
                    .build();
            var response = client.send(request, BodyHandlers.ofString());
            return response.statusCode() == 200
                    ? json.readTree(response.body()).path("state").asText("unknown")
                    : "unknown (HTTP status " + response.statusCode() + ")";
        } catch (IOException e) {
            return "unknown (" + e + ")";
        } catch (IllegalArgumentException e) { // its message could contain the token
            return "unknown (url or token is not valid in an HTTP request)";
        }
    }

    @Deactivate
    void stop() {
        client.shutdownNow();
    }
}
