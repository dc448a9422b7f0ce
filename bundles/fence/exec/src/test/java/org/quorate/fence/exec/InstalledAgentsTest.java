package org.quorate.fence.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Dictionary;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.quorate.spi.fence.FenceAgent;

class InstalledAgentsTest {
    @TempDir
    Path folder;

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    private final BundleContext context = (BundleContext) Proxy.newProxyInstance(
            BundleContext.class.getClassLoader(), new Class<?>[] {BundleContext.class}, (_, _, arguments) -> {
                var name = ((Dictionary<?, ?>) arguments[2]).get(FenceAgent.NAME);
                heard.add("comes " + name);
                return Proxy.newProxyInstance(
                        BundleContext.class.getClassLoader(),
                        new Class<?>[] {ServiceRegistration.class},
                        (_, _, _) -> heard.add("goes " + name) ? null : null);
            });

    private void install(String name) throws Exception {
        var staged = Files.writeString(folder.resolve("staged"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(staged, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(staged, folder.resolve(name));
    }

    private String next() throws InterruptedException {
        return String.valueOf(heard.poll(30, TimeUnit.SECONDS));
    }

    @Test
    void anAgentIsThereAsLongAsItsProgram() throws Exception {
        install("fence_a");
        install("other");
        var agents = new InstalledAgents(context, folder);
        assertThat(next()).isEqualTo("comes fence_a");
        install("fence_b");
        assertThat(next()).isEqualTo("comes fence_b");
        Files.delete(folder.resolve("fence_a"));
        assertThat(next()).isEqualTo("goes fence_a");
        agents.close();
        assertThat(heard).isEmpty();
    }
}
