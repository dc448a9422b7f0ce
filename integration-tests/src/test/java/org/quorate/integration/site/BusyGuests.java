package org.quorate.integration.site;

/** Scripts for processes that spin where virtual machines run: each in a unit and a session of its own, in {@code machine.slice}. */
final class BusyGuests {
    static final int PER_CORE = 8;

    /** Prints how many of them run. */
    static final String COUNT = "systemctl list-units --no-legend --state running 'busy-*' | wc -l";

    private BusyGuests() {}

    static String start(int count) {
        return """
                for i in $(seq %d); do
                    systemd-run --quiet --unit busy-$i --slice machine.slice sh -c 'while :; do :; done'
                done""".formatted(count);
    }
}
