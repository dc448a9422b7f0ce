package org.quorate.cli.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.quorate.cli.options.JsonOption;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.repository.RepositoryIndex;
import org.quorate.support.DurableFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate plugin index}. */
@Command(
        header = "Write the OSGi repository index of a directory of plugins.",
        description = "index.xml lists each JAR file and product archive with its digest. No node is needed.")
public final class IndexCommand implements Callable<Integer> {
    @Mixin
    private JsonOption output = new JsonOption();

    @Parameters(paramLabel = "DIR", description = "The directory with the files.")
    private Path directory = Path.of("");

    @Override
    public Integer call() throws StartException {
        var index = directory.resolve(RepositoryIndex.FILE);
        try {
            var resources = RepositoryIndex.scan(directory);
            if (resources.isEmpty()) {
                throw StartException.usage(directory + " has no .jar or .zip file; copy the plugins there first");
            }
            DurableFiles.write(index, out -> RepositoryIndex.write(resources, out));
            var plugins = resources.stream().map(Object::toString).toList();
            output.print(
                    "Wrote " + index + " with " + String.join(", ", plugins) + ".",
                    Map.of("index", index.toString(), "plugins", plugins));
            return 0;
        } catch (IOException e) {
            throw StartException.environment("cannot write " + index + ": " + IoErrors.describe(e));
        } catch (PluginException e) {
            throw StartException.usage(String.valueOf(e.getMessage()));
        }
    }
}
