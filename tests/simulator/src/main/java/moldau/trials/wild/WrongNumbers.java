package moldau.trials.wild;

import moldau.base.sim.Chance;

/// Replaces some of the numbers that a faulty client sends by the ends of their types and by near misses.
final class WrongNumbers {
    /// Leaves all numbers as they are, and draws nothing.
    static final WrongNumbers NONE = new WrongNumbers(null, 0);
    private static final double[] FRACTIONS =
            {-1, 0, Double.MIN_VALUE, 0.5, Double.MAX_VALUE, Double.POSITIVE_INFINITY, Double.NaN};

    private final Chance chance;
    private final int perHundred;

    WrongNumbers(Chance chance, int perHundred) {
        this.chance = chance;
        this.perHundred = perHundred;
    }

    /// @param bits the width of the field
    long whole(String field, long right, int bits) {
        if (!errs(perHundred)) return right;
        long max = Long.MAX_VALUE >>> Long.SIZE - bits;
        long[] wrong = {-max - 1, -2, -1, -1, 0, 1, right - 1, right + 1, max - 1, max};
        long drawn = wrong[chance.below(wrong.length)];
        // With these the client would pass for a broker or a newer coordinator, which needs a permission that it lacks.
        boolean isImpostor = field.equals("replicaId") && drawn == 1 || field.equals("coordinatorEpoch") && drawn > 0;
        return isImpostor ? right : drawn;
    }

    double fraction(double right) {
        return errs(2 * perHundred) ? FRACTIONS[chance.below(FRACTIONS.length)] : right;
    }

    private boolean errs(int percent) {
        return percent > 0 && chance.below(100) < percent;
    }
}
