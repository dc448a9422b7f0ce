package org.quorate.rest.request;

import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsExtension;

/** Parses boolean parameters as Proxmox VE does. The default converter accepts only {@code true}. */
@Component(service = ParamConverterProvider.class)
@JakartarsExtension
public final class BooleanConverter implements ParamConverterProvider {
    private static final Set<String> YES = Set.of("1", "true", "yes", "on");
    private static final Set<String> NO = Set.of("0", "false", "no", "off");

    private static final ParamConverter<Boolean> CONVERTER = new ParamConverter<>() {
        @Override
        public @Nullable Boolean fromString(@Nullable String value) {
            return value == null ? null : YES.contains(value);
        }

        @Override
        public String toString(Boolean value) {
            return value ? "1" : "0";
        }
    };

    static boolean isBoolean(String value) {
        return YES.contains(value) || NO.contains(value);
    }

    @Override
    @SuppressWarnings("unchecked") // T is Boolean in that branch
    public <T> @Nullable ParamConverter<T> getConverter(Class<T> type, Type genericType, Annotation[] annotations) {
        return type == Boolean.class || type == boolean.class ? (ParamConverter<T>) CONVERTER : null;
    }
}
