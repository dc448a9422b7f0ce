package org.quorate.events.observe;

import org.quorate.events.Event;
import org.quorate.events.Occurrence;

/** Records an occurrence without blocking. */
@FunctionalInterface
public interface Recording {
    /** Returns the recorded event. */
    Event record(Occurrence occurrence);
}
