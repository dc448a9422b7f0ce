package __package__;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;
import org.quorate.spi.ha.RuntimeMetadata.Option;

/**
 * Keeps the file {@code NAME.active} on the node that runs the service, for example for a load balancer's health check.
 * The state is in the file and not in this object, because a resource must outlive the node's process.
 */
@Component(property = ResourceRuntime.TYPE + "=__word__")
public final class __Name__Runtime implements ResourceRuntime {
    @Override
    public RuntimeMetadata metadata() {
        return new RuntimeMetadata(
                "A marker file on the active node",
                List.of(
                        Option.required("directory", "Local directory of the marker file"),
                        Option.defaulted("text", "Content of the marker file", "active")));
    }

    @Override
    public List<String> validate(Resource resource) {
        var problems = new ArrayList<String>();
        if (!resource.name().matches("[\\w.-]+")) {
            problems.add("the name may contain only letters, digits, dots, hyphens and underscores");
        }
        if (!resource.options().get("directory").startsWith("/")) {
            problems.add("directory must be an absolute path");
        }
        return problems;
    }

    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout) {
        try {
            Files.readAttributes(marker(resource), BasicFileAttributes.class);
            return new ResourceAnswer.Running();
        } catch (NoSuchFileException e) {
            return new ResourceAnswer.Stopped();
        } catch (IOException e) { // an unknown state must not count as stopped
            return new ResourceAnswer.Failed("cannot check the marker file: " + e, Remedy.ELSEWHERE);
        }
    }

    @Override
    public ResourceAnswer start(Resource resource, Duration timeout) {
        try {
            if (!Files.exists(marker(resource))) {
                Files.writeString(marker(resource), resource.options().get("text") + "\n");
            }
            return new ResourceAnswer.Running();
        } catch (IOException e) {
            return new ResourceAnswer.Failed("cannot write the marker file: " + e, Remedy.ELSEWHERE);
        }
    }

    @Override
    public ResourceAnswer stop(Resource resource, Duration timeout) {
        try {
            Files.deleteIfExists(marker(resource));
            return new ResourceAnswer.Stopped();
        } catch (IOException e) {
            return new ResourceAnswer.Failed("cannot delete the marker file: " + e, Remedy.HERE);
        }
    }

    private static Path marker(Resource resource) {
        return Path.of(resource.options().get("directory"), resource.name() + ".active");
    }
}
