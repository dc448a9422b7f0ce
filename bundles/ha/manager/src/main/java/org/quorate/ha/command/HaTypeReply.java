package org.quorate.ha.command;

import java.util.List;
import java.util.Optional;
import org.quorate.ha.ServiceType;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** An entry of {@code /cluster/ha/types}; see {@link ServiceType}. */
public record HaTypeReply(
        String type,
        String provider,
        String description,
        List<Option> options,
        @JsonName("other-options") boolean otherOptions)
        implements Reply {
    /** One option of a service. */
    public record Option(
            String name,
            String description,
            boolean required,
            @JsonName("default") Optional<String> defaultValue) implements Reply {}

    static HaTypeReply of(ServiceType type) {
        var options = type.options().stream()
                .map(one -> new Option(one.name(), one.description(), one.required(), one.defaultValue()))
                .toList();
        return new HaTypeReply(type.name(), type.provider(), type.description(), options, type.acceptsOtherOptions());
    }
}
