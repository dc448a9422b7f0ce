package org.quorate.config.readdress;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.ConfigurationException;

/** Collects the changes, warnings and obstacles of a move. A line that several nodes report appears once. Not thread safe. */
public final class MoveReport {
    private static final String CHANGE = "change: ";
    private static final String WARNING = "warning: ";
    private static final String OBSTACLE = "obstacle: ";

    private final Set<String> lines = new LinkedHashSet<>();

    /** Records a change that the move makes. */
    public void change(String text) {
        add(CHANGE, text);
    }

    /** Records something that the move leaves to the operator. */
    public void warning(String text) {
        add(WARNING, text);
    }

    /** Records something that prevents the move. */
    public void obstacle(String text) {
        add(OBSTACLE, text);
    }

    /** Records each problem as an obstacle. */
    public void obstacles(String prefix, ConfigurationException refusal) {
        refusal.problems().forEach(problem -> obstacle(prefix + problem));
    }

    /** Records an obstacle that {@code --force} turns into a warning. */
    public void risk(boolean force, String problem, String remedy) {
        if (force) {
            warning(problem);
        } else {
            obstacle(problem + "; " + remedy + ", or use --force");
        }
    }

    /** Adds the {@link #text} of a node's report. Any other line is an obstacle on that node. */
    public void include(String node, String text) {
        text.lines().forEach(line -> {
            if (Stream.of(CHANGE, WARNING, OBSTACLE).anyMatch(line::startsWith)) {
                lines.add(line);
            } else {
                obstacle(node + ": " + line);
            }
        });
    }

    private void add(String kind, String text) {
        lines.add(kind + text.replace("\n", "; "));
    }

    /** Returns whether anything prevents the move. */
    public boolean hasObstacles() {
        return lines.stream().anyMatch(line -> line.startsWith(OBSTACLE));
    }

    /** Returns the changes, the warnings and the obstacles, in this order. */
    public String text() {
        return String.join("\n", sorted());
    }

    /** Returns the lines of {@link #text}, followed by a result. */
    public List<String> endingWith(String result) {
        var all = new ArrayList<>(sorted());
        all.add(result);
        return all;
    }

    /** Returns the result of a dry run without obstacles. */
    public List<String> asDryRun() {
        return endingWith("no obstacles; nothing was changed, because this is a dry run");
    }

    /** Throws the whole report if it has an obstacle. */
    public void refuseIfObstructed() throws ReaddressException {
        if (hasObstacles()) {
            throw new ReaddressException(String.join("\n", endingWith("nothing was changed")));
        }
    }

    private List<String> sorted() {
        return Stream.of(CHANGE, WARNING, OBSTACLE)
                .flatMap(kind -> lines.stream().filter(line -> line.startsWith(kind)))
                .toList();
    }
}
