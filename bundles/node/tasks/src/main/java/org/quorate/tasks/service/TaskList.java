package org.quorate.tasks.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.node.mode.PassiveMode;
import org.quorate.tasks.PublishedTask;
import org.quorate.tasks.Task;

/** The task list that each node publishes in the cluster status: a JSON array in the format of Proxmox VE. */
final class TaskList {
    /** Below Proxmox VE, {@code tasklist} belongs to its daemons. */
    static final String KEY = PassiveMode.isBelowProxmox() ? "quorate-tasklist" : "tasklist";

    private static final JsonProvider JSON = JsonProvider.provider();

    private TaskList() {}

    static byte[] encode(List<Task> tasks) {
        var list = JSON.createArrayBuilder();
        tasks.forEach(task -> list.add(JSON.createObjectBuilder(fields(task))));
        return list.build().toString().getBytes(UTF_8);
    }

    private static Map<String, Object> fields(Task task) {
        var upid = task.upid();
        var fields = new TreeMap<String, Object>(Map.of(
                "upid", upid.toString(),
                "node", upid.node(),
                "pid", upid.pid(),
                "pstart", upid.processStart(),
                "starttime", upid.start(),
                "type", upid.type(),
                "id", upid.subject(),
                "user", upid.user()));
        task.end().ifPresent(seconds -> {
            fields.put("endtime", seconds);
            fields.put("status", task.exitStatus());
        });
        return fields;
    }

    /** Returns no tasks for a malformed list, so that one node cannot hide the tasks of the others. */
    static List<PublishedTask> decode(byte[] value) {
        try (var reader = JSON.createReader(new ByteArrayInputStream(value))) {
            return reader.readArray().stream()
                    .filter(JsonObject.class::isInstance)
                    .map(task -> new PublishedTask(task.asJsonObject().getString("user", ""), task.toString()))
                    .toList();
        } catch (RuntimeException e) { // includes the parser's limits, which are not JsonExceptions
            return List.of();
        }
    }
}
