package org.quorate.firewall.rules;

import java.util.Set;
import org.quorate.filter.FirewallProblem;
import org.quorate.pve.formats.FirewallDocument;

/** Collects the problems of one file. */
record Problems(String file, Set<FirewallProblem> all) {
    /** Adds a skipped line. The message has the form {@code problem; remedy}. */
    void skipped(int line, String message) {
        add(line, message, "line skipped", "");
    }

    private void add(int line, String message, String effect, String field) {
        int split = message.lastIndexOf("; ");
        all.add(new FirewallProblem(
                file, line, message.substring(0, split) + " (" + effect + ")", message.substring(split + 2), field));
    }

    void skipped(int line, InvalidLine cause) {
        add(line, String.valueOf(cause.getMessage()), "line skipped", cause.field());
    }

    void note(int line, String problem, String remedy) {
        all.add(new FirewallProblem(file, line, problem, remedy, ""));
    }

    /** Parses the file, and adds its syntax errors. */
    FirewallDocument parse(String content) {
        var document = FirewallDocument.parse(content);
        document.problems().forEach(problem -> skipped(problem.line(), problem.message()));
        document.damage().forEach(problem -> add(problem.line(), problem.message(), "file not applied", ""));
        return document;
    }

    /** Returns a label for a rule. It omits the directory, whose name a user chooses. */
    String place(int line) {
        return file.substring(file.lastIndexOf('/') + 1) + ":" + line;
    }
}
