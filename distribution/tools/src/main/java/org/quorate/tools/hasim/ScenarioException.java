package org.quorate.tools.hasim;

/** An invalid scenario. The message gives the file, the place in it and the remedy. */
final class ScenarioException extends Exception {
    private static final long serialVersionUID = 1L;

    ScenarioException(String place, String problem) {
        super(place + ": " + problem, null, false, false);
    }
}
