package __package__;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.kit.ResourceRuntimeContract;
import org.quorate.plugin.kit.TestResource;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceRuntime;

class __Name__RuntimeTest extends ResourceRuntimeContract {
    @TempDir
    Path directory;

    @Override
    protected ResourceRuntime newRuntime() {
        return new __Name__Runtime();
    }

    @Override
    protected TestResource newResource(String name) throws IOException {
        return new TestMarker(name, Files.createDirectory(directory.resolve(name)));
    }

    @Override
    protected List<Resource> invalidResources() {
        return List.of(
                new Resource("web", Map.of("directory", "relative")),
                new Resource("../web", Map.of("directory", directory.toString())));
    }
}
