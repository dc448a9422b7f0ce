package org.quorate.bench;

import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;

/** Formats a {@link BenchResult} as one line when Gogo prints it. */
final class BenchConverter implements Converter {
    @Override
    public @Nullable Object convert(Class<?> desiredType, Object in) {
        return null; // Use the default conversions.
    }

    @Override
    public @Nullable CharSequence format(Object target, int level, Converter escape) {
        return target instanceof BenchResult result ? result.line() : null;
    }
}
