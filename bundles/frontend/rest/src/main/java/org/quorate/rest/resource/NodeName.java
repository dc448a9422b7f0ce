package org.quorate.rest.resource;

import org.quorate.config.NodeEntry;

/** Rules that several calls have for names and addresses. */
final class NodeName {
    static final String PATTERN = NodeEntry.NAME;
    static final String RULE = NodeEntry.NAME_RULE;

    private NodeName() {}
}
