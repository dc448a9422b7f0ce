package org.quorate.firewall.service;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.filter.FirewallProblem;
import org.quorate.firewall.rules.Compiler;
import org.quorate.pve.formats.FirewallFile;

/** Finds the problems of the files, and compiles them again only after a change. Thread safe. */
final class Review {
    private record Result(Inputs inputs, List<FirewallProblem> problems) {}

    private final Sources sources;
    private volatile @Nullable Result last;

    Review(Sources sources) {
        this.sources = sources;
    }

    /** Returns the problems that one file would have with this content. */
    List<FirewallProblem> of(String path, String content) throws IOException {
        if (path.equals(FirewallFile.CLUSTER)) {
            return new Compiler(sources.site(), content).problems();
        }
        var compiler = new Compiler(sources.site(), sources.text(FirewallFile.CLUSTER));
        var guest = FirewallFile.guestOf(path);
        if (guest.isPresent()) {
            compiler.guests(Map.of(guest.get(), content), Map.of());
        } else {
            compiler.host(content);
        }
        return compiler.problems().stream()
                .filter(problem -> !problem.file().equals(FirewallFile.CLUSTER))
                .map(problem ->
                        new FirewallProblem(path, problem.line(), problem.message(), problem.remedy(), problem.field()))
                .toList();
    }

    List<FirewallProblem> all() throws IOException {
        var inputs = new Inputs(sources.site(), sources.hostFiles(), sources.guestFiles(), Map.of());
        var result = last;
        if (result == null || !result.inputs().equals(inputs)) {
            var compiler = new Compiler(inputs.site(), inputs.files().cluster());
            compiler.host(inputs.files().host());
            compiler.guests(inputs.guests(), Map.of());
            result = new Result(inputs, compiler.problems());
            last = result;
        }
        var misplaced = sources.misplaced().stream()
                .map(path -> new FirewallProblem(path, 1, "the file is ignored", remedy(path), ""));
        return Stream.concat(misplaced, result.problems().stream()).toList();
    }

    private static String remedy(String path) {
        var name = path.replaceAll(".*/|\\.fw$", "");
        var inDirectory = "firewall/" + name.toLowerCase(Locale.ROOT) + ".fw";
        if (FirewallFile.isFirewall(inDirectory)) {
            return "move it to " + inDirectory;
        }
        var node = path.startsWith("nodes/") ? path.split("/", -1)[1] : name.replaceFirst("^host$", "NODE");
        return "if it has a node's rules, move it to " + FirewallFile.ofNode(node);
    }
}
