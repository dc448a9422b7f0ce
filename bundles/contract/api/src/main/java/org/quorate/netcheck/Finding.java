package org.quorate.netcheck;

/**
 * Describes a problem found by a check.
 *
 * @param failed true if the problem makes the network unfit for a cluster, false if it is only a hint
 * @param text what was observed
 * @param nextStep what the operator should do
 */
public record Finding(Defect defect, boolean failed, String text, String nextStep) {
    @Override
    public String toString() {
        return text + "; " + nextStep;
    }
}
