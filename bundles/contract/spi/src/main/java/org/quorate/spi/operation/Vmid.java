package org.quorate.spi.operation;

import org.quorate.spi.rest.Field;

/** The ID of a guest, as a parameter. */
public record Vmid(
        @Field(value = "guest ID", least = 100, most = 999_999_999)
        long value) {
    @Override
    public String toString() {
        return Long.toString(value);
    }
}
