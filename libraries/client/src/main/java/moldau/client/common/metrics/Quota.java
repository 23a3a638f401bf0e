package moldau.client.common.metrics;

import java.util.Objects;

/// An upper or lower bound for a metric.
public final class Quota {
    private final double bound;
    private final boolean upper;

    public Quota(double bound, boolean upper) {
        this.bound = bound;
        this.upper = upper;
    }

    public static Quota upperBound(double upperBound) {
        return new Quota(upperBound, true);
    }

    public static Quota lowerBound(double lowerBound) {
        return new Quota(lowerBound, false);
    }

    public boolean isUpperBound() {
        return upper;
    }

    public double bound() {
        return bound;
    }

    public boolean acceptable(double value) {
        return upper ? value <= bound : value >= bound;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Quota that && Double.compare(bound, that.bound) == 0 && upper == that.upper;
    }

    @Override
    public int hashCode() {
        return Objects.hash(bound, upper);
    }

    @Override
    public String toString() {
        return (upper ? "upper=" : "lower=") + bound;
    }
}
