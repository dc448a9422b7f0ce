package org.quorate.firewall.service;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.filter.FirewallProblem;
import org.quorate.firewall.rules.Compiler;

/** Finds the problems of the files, and compiles them again only after a change. Thread safe. */
final class Review {
    private record Result(Inputs inputs, List<FirewallProblem> problems) {}

    private final Sources sources;
    private volatile @Nullable Result last;

    Review(Sources sources) {
        this.sources = sources;
    }

    List<FirewallProblem> all() throws IOException {
        var inputs = new Inputs(sources.site(), sources.hostFiles(), sources.guestFiles(sources.guests()), Map.of());
        var result = last;
        if (result == null || !result.inputs().equals(inputs)) {
            var compiler = new Compiler(inputs.site(), inputs.files().cluster());
            compiler.host(inputs.files().host());
            compiler.guests(inputs.guests(), Map.of());
            result = new Result(inputs, compiler.problems());
            last = result;
        }
        return result.problems();
    }
}
