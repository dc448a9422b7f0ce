package org.quorate.rest.terminal;

import jakarta.ws.rs.FormParam;
import org.quorate.spi.rest.Field;

/** The parameters with the size of a terminal. */
public final class WindowSize {
    @FormParam("columns")
    @Field(value = "width of the terminal, in characters", least = 1, most = 1000)
    int columns;

    @FormParam("rows")
    @Field(value = "height of the terminal, in lines", least = 1, most = 1000)
    int rows;
}
