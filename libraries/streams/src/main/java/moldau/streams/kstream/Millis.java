package moldau.streams.kstream;

import java.time.Duration;

/// Converts durations to milliseconds, and rejects invalid ones with a message that names the parameter.
final class Millis {
    private Millis() {
    }

    static long of(Duration duration, String parameter) {
        if (duration == null) {
            throw new IllegalArgumentException(parameter + " cannot be null; it must be a duration.");
        }
        try {
            return duration.toMillis();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(parameter + " (" + duration
                    + ") is too long to convert to milliseconds.", e);
        }
    }

    static long grace(Duration duration) {
        long graceMs = of(duration, "afterWindowEnd");
        if (graceMs < 0) {
            throw new IllegalArgumentException("The grace period must be 0 ms or more, not " + duration);
        }
        return graceMs;
    }
}
