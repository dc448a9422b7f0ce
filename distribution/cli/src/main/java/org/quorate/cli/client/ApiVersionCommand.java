package org.quorate.cli.client;

import java.util.concurrent.Callable;
import org.quorate.access.Invitation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code pvecm apiver}. */
@Command(header = "Print the version of the join API.")
final class ApiVersionCommand implements Callable<Integer> {
    /** Accepted for uniformity: the version needs no node, and a number is valid JSON. */
    @Mixin
    final PvecmOptions common = new PvecmOptions();

    @Override
    public Integer call() {
        System.out.println(Invitation.API_VERSION);
        return 0;
    }
}
