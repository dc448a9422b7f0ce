package org.quorate.pve.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The lines of a guest's configuration as they are written, including those that {@link org.quorate.pve.formats.GuestConfig} drops.
 *
 * @param properties the values before the first section header, by key, as pmxcfs finds them
 * @param references the volumes that any section names
 * @param locks the values of {@code lock} in all sections
 */
public record GuestLines(Map<String, String> properties, List<VolumeReference> references, Set<String> locks) {
    private static final Pattern SETTING = Pattern.compile("([^#:=\\s]+)\\s*[:=]\\s*(.*)");

    static GuestLines parse(byte[] content) {
        var text = new String(content, UTF_8);
        var properties = new LinkedHashMap<String, String>();
        var references = new ArrayList<VolumeReference>();
        var locks = new HashSet<String>();
        boolean current = true;
        for (var line :
                (text.startsWith("\uFEFF") ? text.substring(1) : text).lines().toList()) {
            current &= !line.startsWith("[");
            int colon = line.indexOf(':');
            var value = colon < 0 ? "" : line.substring(colon + 1).strip();
            if (current && !value.isEmpty()) {
                properties.put(line.substring(0, colon), value);
            }
            var setting = SETTING.matcher(line.strip());
            if (setting.matches()) {
                references.addAll(VolumeReference.in(setting.group(1), setting.group(2)));
                if (setting.group(1).equals("lock")) {
                    locks.add(setting.group(2));
                }
            }
        }
        return new GuestLines(Collections.unmodifiableMap(properties), List.copyOf(references), Set.copyOf(locks));
    }
}
