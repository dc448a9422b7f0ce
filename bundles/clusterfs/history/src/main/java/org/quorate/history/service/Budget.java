package org.quorate.history.service;

import java.util.concurrent.TimeUnit;

/** How much history is kept. What is there now stays whatever it takes. */
record Budget(long maxBytes, int maxDays) {
    /** What happened before is too old. */
    long oldestSeconds(long nowSeconds) {
        return nowSeconds - TimeUnit.DAYS.toSeconds(maxDays);
    }
}
