package org.quorate.firewall.service;

import org.quorate.firewall.rules.Compiler;
import org.quorate.firewall.rules.HostRules;
import org.quorate.firewall.rules.Site;

/** The content of cluster.fw and host.fw; a missing file is empty. */
record HostFiles(String cluster, String host) {
    static final HostFiles NONE = new HostFiles("", "");

    HostRules compile(Site site) {
        return new Compiler(site, cluster).host(host);
    }
}
