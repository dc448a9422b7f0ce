package __package__;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.quorate.plugin.kit.TestResource;
import org.quorate.spi.ha.Resource;

/** Lets the conformance tests observe and disturb a marker file without the runtime. */
record TestMarker(String name, Path directory) implements TestResource {
    @Override
    public Resource resource() {
        return new Resource(name, Map.of("directory", directory.toString()));
    }

    @Override
    public int instances() {
        return Files.exists(directory.resolve(name + ".active")) ? 1 : 0;
    }

    @Override
    public void crash() throws IOException {
        Files.delete(directory.resolve(name + ".active"));
    }

    @Override
    public void inject(Fault fault) throws IOException {
        switch (fault) {
            case START_FAILS -> Files.delete(directory);
            case START_HANGS, IGNORES_STOP -> Assumptions.abort("a local file neither hangs nor ignores its deletion");
        }
    }
}
