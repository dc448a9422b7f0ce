package org.quorate.tasks;

/**
 * An entry in the task list that a node publishes. Nodes that run Proxmox VE publish additional fields, so the entry is kept as JSON.
 *
 * @param user the user or token that started the task; empty if the entry names none
 * @param json the entry, a JSON object
 */
public record PublishedTask(String user, String json) {}
