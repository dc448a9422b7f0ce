package org.quorate.cli;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import org.quorate.cli.options.JsonOption;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate version}, and {@code --version} of every program. */
@Command(
        header = "Print the installed version; same as --version.",
        description = "'quorate status versions' shows the version that each node is running.")
final class VersionCommand implements Callable<Integer> {
    @Mixin
    private JsonOption output = new JsonOption();

    @Override
    public Integer call() throws StartException {
        var api = Distribution.directory().resolve("lib/org.quorate.api.jar");
        try (var jar = new JarFile(api.toFile())) {
            var version = jar.getManifest()
                    .getMainAttributes()
                    .getValue("Bundle-Version")
                    .replaceFirst("^(\\d+\\.\\d+\\.\\d+)\\.", "$1-");
            output.print("quorate " + version, Map.of("version", version));
            return 0;
        } catch (IOException e) {
            throw StartException.environment(api + " cannot be read (" + e.getMessage() + "); reinstall Quorate");
        }
    }
}
