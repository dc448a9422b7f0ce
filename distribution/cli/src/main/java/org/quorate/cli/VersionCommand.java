package org.quorate.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;

/** {@code quorate version}, and {@code --version} of every program. */
@Command(
        header = "Print the installed version; same as --version.",
        description = "The shell command status:versions shows the version that each node is running.")
final class VersionCommand implements Callable<Integer> {
    @Override
    public Integer call() throws StartException {
        var api = Distribution.directory().resolve("lib/org.quorate.api.jar");
        try (var jar = new JarFile(api.toFile())) {
            var version = jar.getManifest().getMainAttributes().getValue("Bundle-Version");
            System.out.println("quorate " + version.replaceFirst("^(\\d+\\.\\d+\\.\\d+)\\.", "$1-"));
            return 0;
        } catch (IOException e) {
            throw StartException.environment(api + " cannot be read (" + e.getMessage() + "); reinstall Quorate");
        }
    }
}
