package moldau.base.backport;

/// The methods that `Math` got in Java 18 and 21.
public final class MathMethods {
    private MathMethods() {}

    public static int ceilDiv(int dividend, int divisor) {
        return (int) ceilDiv((long) dividend, (long) divisor);
    }

    public static long ceilDiv(long dividend, int divisor) {
        return ceilDiv(dividend, (long) divisor);
    }

    public static long ceilDiv(long dividend, long divisor) {
        return Math.floorDiv(dividend, divisor) + (dividend % divisor == 0 ? 0 : 1);
    }

    public static int clamp(long value, int min, int max) {
        return (int) clamp(value, (long) min, (long) max);
    }

    public static long clamp(long value, long min, long max) {
        if (min > max) throw noRange(min, max);
        return Math.max(min, Math.min(value, max));
    }

    public static double clamp(double value, double min, double max) {
        if (Double.isNaN(max) || Double.compare(min, max) > 0) throw noRange(min, max);
        return Math.max(min, Math.min(value, max));
    }

    private static IllegalArgumentException noRange(Number min, Number max) {
        return new IllegalArgumentException("There is no value from " + min + " to " + max);
    }

    /// A negative factor stands for a number that is larger by 2^64, which adds the other factor to the high half.
    public static long unsignedMultiplyHigh(long left, long right) {
        return Math.multiplyHigh(left, right) + (left < 0 ? right : 0) + (right < 0 ? left : 0);
    }
}
