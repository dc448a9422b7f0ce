package org.quorate.shell.guard;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;

/** Replaces the converters of plugins in Gogo, and calls them with a deadline. A converter that fails is skipped. */
public final class PluginConverters implements Converter, AutoCloseable {
    private final CommandProcessorImpl processor;
    private final Supplier<List<Converter>> services;
    private boolean closed;

    /** Takes the supplier of all current converter services. */
    public PluginConverters(CommandProcessorImpl processor, Supplier<List<Converter>> services) {
        this.processor = processor;
        this.services = services;
    }

    /** Removes the converters of plugins from Gogo. Called before each use, because Gogo adds new services by itself. */
    public synchronized void install() {
        processor.removeConverter(null); // Gogo adds null for a service that fails to activate, and never removes it
        var plugins = plugins();
        if (!closed && !plugins.isEmpty()) {
            plugins.forEach(processor::removeConverter);
            processor.addConverter(this);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        processor.removeConverter(this);
        plugins().forEach(processor::addConverter);
    }

    private List<Converter> plugins() {
        return services.get().stream().filter(PluginCode::isPlugin).toList();
    }

    /** Text and numbers are left to Gogo, so that a faulty converter cannot delay the command that removes it. */
    @Override
    public @Nullable Object convert(Class<?> type, Object value) {
        if (type == String.class
                || type.isPrimitive()
                || type.isInterface() && type.getName().startsWith("org.apache.felix.")) {
            return null;
        }
        for (var converter : plugins()) {
            var result = PluginCode.attempt(converter, "Converter.convert", () -> convert(converter, type, value))
                    .flatMap(converted -> converted);
            if (result.isPresent()) {
                return result.get();
            }
        }
        return null;
    }

    private static Optional<Object> convert(Converter converter, Class<?> type, Object value) {
        try {
            return Optional.ofNullable(converter.convert(type, value));
        } catch (Exception _) {
            return Optional.empty(); // as in Gogo: the value does not fit the type
        }
    }

    @Override
    public @Nullable CharSequence format(Object target, int level, Converter escape) {
        for (var converter : plugins()) {
            var text = PluginCode.attempt(
                            converter,
                            "Converter.format",
                            () -> Optional.ofNullable(converter.format(target, level, escape))
                                    .map(CharSequence::toString))
                    .flatMap(formatted -> formatted);
            if (text.isPresent()) {
                return text.get();
            }
        }
        return null;
    }
}
