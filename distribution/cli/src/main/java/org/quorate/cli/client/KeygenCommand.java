package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.quorate.cli.options.Range;
import org.quorate.config.AuthKey;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pvecm keygen}. */
@Command(header = "Generate a cluster key.")
final class KeygenCommand implements Callable<Integer> {
    @Mixin
    private final PvecmOptions common = new PvecmOptions();

    @Parameters(index = "0", paramLabel = "FILE", description = "The key file to write.")
    private String name = "";

    @Option(
            names = "-s",
            paramLabel = "BYTES",
            description = "Length of the key. Default: " + AuthKey.USUAL_BYTES + ".")
    @Range(min = AuthKey.LEAST_BYTES, max = AuthKey.MOST_BYTES)
    private int size = AuthKey.USUAL_BYTES;

    @Option(names = "-f", description = "Replace an existing file.")
    private boolean replace;

    @Override
    public Integer call() throws StartException {
        var file = Path.of(name);
        try {
            AuthKey.generate(file, size, replace);
        } catch (IOException e) {
            throw StartException.environment("pvecm keygen: " + e.getMessage());
        }
        if (common.json()) {
            new Outcome("", Map.of("file", file.toString(), "bytes", size)).print(true);
        }
        return 0;
    }
}
