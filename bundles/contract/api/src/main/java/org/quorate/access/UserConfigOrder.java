package org.quorate.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Orders the lines of {@code user.cfg} for Proxmox VE, which reads the file in one pass and drops references to later lines. */
final class UserConfigOrder {
    private static final Map<String, Integer> SECTIONS =
            Map.of("user", 0, "token", 0, "group", 1, "pool", 2, "role", 3, "acl", 4);

    /** An entry, with the comments and unknown lines above it. */
    private record Block(int section, int position, boolean isToken, List<UserConfigLine> lines) {}

    private UserConfigOrder() {}

    /** Keeps the order of repeated definitions and of pools, and the lines before the first and after the last entry. */
    static List<UserConfigLine> sorted(List<UserConfigLine> lines) {
        var users = new HashMap<String, Integer>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).field(0).equals("user")) {
                users.put(lines.get(i).field(1), i);
            }
        }
        var sorted = new ArrayList<>(lines.stream()
                .takeWhile(line -> !SECTIONS.containsKey(line.field(0)))
                .toList());
        var blocks = new ArrayList<Block>();
        int start = sorted.size();
        for (int i = start; i < lines.size(); i++) {
            var line = lines.get(i);
            var section = SECTIONS.get(line.field(0));
            if (section != null) {
                boolean isToken = line.field(0).equals("token");
                int position = isToken ? Math.max(i, users.getOrDefault(UserConfig.userOf(line.field(1)), i)) : i;
                blocks.add(new Block(section, position, isToken, lines.subList(start, i + 1)));
                start = i + 1;
            }
        }
        blocks.sort(Comparator.comparingInt(Block::section)
                .thenComparingInt(Block::position)
                .thenComparing(Block::isToken));
        blocks.forEach(block -> sorted.addAll(block.lines()));
        sorted.addAll(lines.subList(start, lines.size()));
        return sorted;
    }
}
