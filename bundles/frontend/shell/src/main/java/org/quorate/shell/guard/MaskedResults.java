package org.quorate.shell.guard;

import java.util.Objects;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.quorate.containment.PluginSecrets;

/** Removes the secrets of plugins from the results of those Felix commands that list properties. */
final class MaskedResults {
    private MaskedResults() {}

    /** Returns the result of any other command unchanged. */
    static @Nullable Object of(String command, @Nullable Object result, CommandSession session) {
        if (!command.equals("scr:info") && !command.equals("felix:inspect")) {
            return result;
        }
        return switch (result) {
            case String text -> PluginSecrets.mask(text);
            case ComponentConfigurationDTO component -> mask(component);
            case ComponentDescriptionDTO description -> {
                // The formatter looks up the properties itself.
                var text = session.format(description, Converter.INSPECT).toString();
                var masked = PluginSecrets.mask(text);
                yield masked.equals(text) ? description : masked;
            }
            case null, default -> result;
        };
    }

    private static ComponentConfigurationDTO mask(ComponentConfigurationDTO component) {
        component.properties = PluginSecrets.mask(component.properties);
        Stream.of(
                        Stream.of(component.service),
                        Stream.of(component.satisfiedReferences)
                                .flatMap(reference -> Stream.of(reference.boundServices)),
                        Stream.of(component.unsatisfiedReferences)
                                .flatMap(reference -> Stream.of(reference.targetServices)))
                .flatMap(services -> services)
                .filter(Objects::nonNull)
                .forEach(service -> service.properties = PluginSecrets.mask(service.properties));
        return component;
    }
}
