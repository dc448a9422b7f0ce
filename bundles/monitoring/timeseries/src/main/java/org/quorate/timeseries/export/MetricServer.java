package org.quorate.timeseries.export;

import java.time.Duration;

/**
 * An enabled section of {@code status.cfg}.
 *
 * @param protocol {@code udp} or {@code tcp} for Graphite; {@code udp}, {@code http} or {@code https} for InfluxDB
 * @param path the first component of Graphite's names, or the prefix of InfluxDB's URL path
 * @param maxBytes the maximum size of a datagram or a request body
 */
record MetricServer(
        String id,
        boolean graphite,
        String host,
        int port,
        String protocol,
        String path,
        String organization,
        String bucket,
        boolean verifyCertificate,
        int maxBytes,
        Duration timeout) {}
