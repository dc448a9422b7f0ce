package org.quorate.rest.request;

import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.quorate.operations.declaration.Rule;

/** Parses boolean parameters as Proxmox VE does. The default converter accepts only {@code true}. */
public final class BooleanConverter implements ParamConverterProvider {

    private static final ParamConverter<Boolean> CONVERTER = new ParamConverter<>() {
        @Override
        public @Nullable Boolean fromString(@Nullable String value) {
            return value == null ? null : Rule.bool(value).orElse(false);
        }

        @Override
        public String toString(Boolean value) {
            return value ? "1" : "0";
        }
    };

    @Override
    @SuppressWarnings("unchecked") // T is Boolean in that branch
    public <T> @Nullable ParamConverter<T> getConverter(Class<T> type, Type genericType, Annotation[] annotations) {
        return type == Boolean.class || type == boolean.class ? (ParamConverter<T>) CONVERTER : null;
    }
}
