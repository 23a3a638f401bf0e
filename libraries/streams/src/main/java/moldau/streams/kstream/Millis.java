package moldau.streams.kstream;

import java.time.Duration;

/// Durations as milliseconds, refused with the name of the parameter when they are none.
final class Millis {
    private Millis() {
    }

    static long of(Duration duration, String parameter) {
        if (duration == null) {
            throw new IllegalArgumentException(parameter + " is null; a duration belongs there.");
        }
        try {
            return duration.toMillis();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(parameter + " (" + duration + ") has more milliseconds than a long.", e);
        }
    }

    static long grace(Duration duration) {
        long graceMs = of(duration, "afterWindowEnd");
        if (graceMs < 0) {
            throw new IllegalArgumentException("Late records are taken for 0 ms or longer, not for " + duration);
        }
        return graceMs;
    }
}
