package org.quorate.guest.qemu.cloudinit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The name servers and search domains of a machine. */
public record Resolver(List<String> nameservers, List<String> domains) {
    /** No servers and no domains. */
    public static final Resolver NONE = new Resolver(List.of(), List.of());

    /** Reads those of this machine. If systemd-resolved runs, these are its upstream servers. */
    public static Resolver ofHost() throws IOException {
        for (var file : List.of(Path.of("/run/systemd/resolve/resolv.conf"), Path.of("/etc/resolv.conf"))) {
            if (Files.isReadable(file)) {
                return parse(new String(Files.readAllBytes(file), UTF_8));
            }
        }
        return NONE;
    }

    /** Parses {@code resolv.conf}, and omits the addresses that are valid only on the host. */
    static Resolver parse(String text) {
        var nameservers = new ArrayList<String>();
        List<String> domains = List.of();
        for (var line : text.lines().toList()) {
            var words = List.of(line.replaceAll("\uFEFF|[#;].*", "").strip().split("\\s+", -1));
            var values = words.stream()
                    .skip(1)
                    .filter(word -> !word.matches("127\\..*|::1|.*%.*|\\."))
                    .toList();
            switch (words.getFirst()) {
                case "nameserver" -> nameservers.addAll(values);
                case "search", "domain" -> domains = values;
                default -> {}
            }
        }
        return new Resolver(nameservers, domains);
    }
}
