package moldau.streams.state;

import java.time.Duration;
import java.time.Instant;

/// Moments and durations as milliseconds, with errors that name the parameter.
final class Millis {
    private Millis() {}

    static long of(Instant moment, String parameter) {
        if (moment == null) throw new IllegalArgumentException(parameter + " is null");
        try {
            return moment.toEpochMilli();
        } catch (ArithmeticException tooFar) {
            throw new IllegalArgumentException(
                    parameter + " (" + moment + ") is too far away to be milliseconds.", tooFar);
        }
    }

    static long of(Duration duration, String parameter) {
        if (duration == null) throw new IllegalArgumentException(parameter + " is null");
        try {
            return duration.toMillis();
        } catch (ArithmeticException tooLong) {
            throw new IllegalArgumentException(
                    parameter + " (" + duration + ") is too long to be milliseconds.", tooLong);
        }
    }
}
