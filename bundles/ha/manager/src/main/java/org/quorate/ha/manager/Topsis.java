package org.quorate.ha.manager;

import java.util.List;

/** Ranks alternatives by their distances from the best and the worst value of each criterion (TOPSIS). All criteria are minimized. */
final class Topsis {
    /** Scores that differ only by rounding errors are equal. */
    private static final double TOLERANCE = 1e-12;

    private Topsis() {}

    /** Returns the index of the best alternative; of several, the first. Each alternative has one positive value per weight. */
    static int best(List<double[]> alternatives, double[] weights) {
        var toBest = new double[alternatives.size()];
        var toWorst = new double[alternatives.size()];
        for (int criterion = 0; criterion < weights.length; criterion++) {
            double squares = 0;
            double min = Double.POSITIVE_INFINITY;
            double max = 0;
            for (var values : alternatives) {
                squares += values[criterion] * values[criterion];
                min = Math.min(min, values[criterion]);
                max = Math.max(max, values[criterion]);
            }
            double scale = max - min < TOLERANCE ? 0 : weights[criterion] / Math.sqrt(squares);
            for (int i = 0; i < alternatives.size(); i++) {
                double value = alternatives.get(i)[criterion];
                toBest[i] = Math.hypot(toBest[i], (value - min) * scale);
                toWorst[i] = Math.hypot(toWorst[i], (max - value) * scale);
            }
        }
        int best = 0;
        double bestScore = 0;
        for (int i = 0; i < alternatives.size(); i++) {
            double score = toWorst[i] == 0 ? 0 : toWorst[i] / (toWorst[i] + toBest[i]);
            if (score > bestScore + TOLERANCE) {
                best = i;
                bestScore = score;
            }
        }
        return best;
    }
}
