package org.quorate.rest.resource;

import jakarta.ws.rs.QueryParam;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.rest.Field;
import org.quorate.timeseries.TimeSeries.Consolidation;
import org.quorate.timeseries.TimeSeries.Timeframe;

/** The parameters of every {@code rrddata} route. */
public final class RrdPeriod {
    @QueryParam("timeframe")
    @Field(value = "period", pattern = "hour|day|week|month|year", rule = "hour, day, week, month or year")
    private String timeframe = "";

    @QueryParam("cf")
    @Field(value = "consolidation", optional = true, pattern = "AVERAGE|MAX", rule = "AVERAGE or MAX")
    private @Nullable String function;

    Timeframe timeframe() {
        return Timeframe.valueOf(timeframe.toUpperCase(Locale.ROOT));
    }

    Consolidation consolidation() {
        return function == null ? Consolidation.AVERAGE : Consolidation.valueOf(function);
    }
}
