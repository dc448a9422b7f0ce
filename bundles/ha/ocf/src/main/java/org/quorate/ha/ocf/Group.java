package org.quorate.ha.ocf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.spi.ha.Resource;

/** Interprets the options of a group: {@code members}, and {@code MEMBER-KEY} for each option of a member. */
final class Group {
    static final String TYPE = "ocf-group";
    static final String MEMBERS = "members";

    private static final Pattern MEMBER = Pattern.compile("[A-Za-z]\\w*");

    private Group() {}

    /** Returns the names of the members in start order. */
    static List<String> names(Map<String, String> options) {
        return Pattern.compile("[,\\s]+")
                .splitAsStream(options.getOrDefault(MEMBERS, ""))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the members in start order, without invalid and repeated names. */
    static List<Primitive> members(Resource group) {
        return names(group.options()).stream()
                .filter(MEMBER.asMatchPredicate())
                .distinct()
                .map(name -> member(group, name))
                .toList();
    }

    private static Primitive member(Resource group, String name) {
        var prefix = name + "-";
        var options = new HashMap<String, String>();
        group.options().forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                options.put(key.substring(prefix.length()), value);
            }
        });
        return new Primitive(TYPE, group.name() + "." + name, prefix, options, Map.of());
    }

    static String name(Primitive member) {
        return member.prefix().substring(0, member.prefix().length() - 1);
    }

    /** Returns the problems of the member list, and the options that belong to no member. */
    static List<String> problems(Resource group) {
        var problems = new ArrayList<String>();
        var names = names(group.options());
        if (names.isEmpty()
                || !names.stream().allMatch(MEMBER.asMatchPredicate())
                || Set.copyOf(names).size() < names.size()) {
            problems.add("members must list different names of letters, digits and _, such as fs,ip,daemon; it is '"
                    + group.options().getOrDefault(MEMBERS, "") + "'");
            return problems;
        }
        for (var key : new TreeSet<>(group.options().keySet())) {
            int hyphen = key.indexOf('-');
            var name = key.substring(0, Math.max(0, hyphen));
            if (!names.contains(name) && !key.equals(MEMBERS) && !key.equals(Primitive.INTERVAL)) {
                problems.add(
                        "'" + key + "' belongs to no member; write MEMBER-KEY with one of " + String.join(", ", names));
            } else if (hyphen > 0 && key.endsWith("-" + Primitive.INTERVAL)) {
                problems.add("'" + key + "' has no effect; set " + Primitive.INTERVAL + " for the whole group");
            }
        }
        var interval = group.options().get(Primitive.INTERVAL);
        if (interval != null && Durations.parse(interval).isEmpty()) {
            problems.add(Primitive.INTERVAL + " '" + interval + "' must be a time such as 90s or 5m");
        }
        return problems;
    }
}
