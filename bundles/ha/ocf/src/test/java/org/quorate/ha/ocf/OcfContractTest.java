package org.quorate.ha.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.kit.ResourceRuntimeContract;
import org.quorate.plugin.kit.TestResource;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceRuntime;

/** The runtime with an agent whose service is a file with one line per start, so that a second start is visible. */
class OcfContractTest extends ResourceRuntimeContract {
    private static final String AGENT = """
            #!/bin/sh
            cd "$OCF_ROOT/$OCF_RESOURCE_INSTANCE" || exit 1
            case $1 in
            monitor) [ -s copies ] || exit 7 ;;
            start)
                [ -e START_FAILS ] && exit 1
                [ -e START_HANGS ] && exec sleep 600
                echo running >>copies ;;
            stop)
                [ -e IGNORES_STOP ] && exit 1
                : >copies ;;
            esac
            """;

    @TempDir
    Path root;

    @BeforeEach
    void installAgent() throws IOException {
        var program = Files.createDirectories(root.resolve("resource.d/test")).resolve("Lines");
        Files.writeString(program, AGENT);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Override
    protected ResourceRuntime newRuntime() {
        return new OcfRuntime(new Agents(root, root));
    }

    @Override
    protected TestResource newResource(String name) throws IOException {
        var directory = Files.createDirectory(root.resolve(name));
        Files.createFile(directory.resolve("copies"));
        return new Service(new Resource(name, Map.of("agent", "test:Lines")), directory);
    }

    @Override
    protected List<Resource> invalidResources() {
        return List.of(new Resource("web", Map.of("agent", "no provider")));
    }

    private record Service(Resource resource, Path directory) implements TestResource {
        @Override
        public int instances() throws IOException {
            return Files.readAllLines(directory.resolve("copies")).size();
        }

        @Override
        public void crash() throws IOException {
            Files.writeString(directory.resolve("copies"), "");
        }

        @Override
        public void inject(Fault fault) throws IOException {
            Files.createFile(directory.resolve(fault.name()));
        }
    }
}
