package org.quorate.spi.command;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/** Turns the results of a bundle's commands into text. Register it as a service; the shell calls it from several threads. */
@ConsumerType
public interface ResultRenderer {
    /** Returns the text, which ends with a newline, or empty if this renderer does not handle the result. */
    Optional<String> render(Object result);

    /** Returns the elements of the given type if the result is a list that starts with one. */
    static <T> Optional<List<T>> listOf(Class<T> type, Object result) {
        return result instanceof List<?> list && !list.isEmpty() && type.isInstance(list.getFirst())
                ? Optional.of(
                        list.stream().filter(type::isInstance).map(type::cast).toList())
                : Optional.empty();
    }
}
