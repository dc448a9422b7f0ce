package org.quorate.events.timeline;

import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.events.Timeline;
import org.quorate.events.store.EventCodec;

/** Converts a timeline to the maps and lists of its JSON document. */
public final class TimelineJson {
    private TimelineJson() {}

    /** Returns the document. */
    public static Map<String, Object> of(Timeline timeline) {
        var document = new LinkedHashMap<String, Object>();
        document.put(
                "events", timeline.entries().stream().map(TimelineJson::entry).toList());
        document.put(
                "causes", timeline.causes().stream().map(TimelineJson::entry).toList());
        document.put(
                "nodes", timeline.sources().stream().map(TimelineJson::source).toList());
        document.put("truncated", timeline.truncated());
        return document;
    }

    private static Map<String, Object> entry(Timeline.Entry entry) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("time", entry.time().toString());
        fields.putAll(EventCodec.fields(entry.event()));
        return fields;
    }

    private static Map<String, Object> source(Timeline.Source source) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("node", source.node());
        fields.put("answered", source.answered());
        fields.put("offset_ms", source.offset().toMillis());
        fields.put("problem", source.problem());
        return fields;
    }
}
