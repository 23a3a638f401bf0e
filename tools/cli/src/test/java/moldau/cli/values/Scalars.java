package moldau.cli.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Random names, texts, numbers and times, among which the ones that are easily misread are frequent.
record Scalars(Random random) {
    private static final List<String> NAMES = List.of("id", "amount", "Amount", "unit_price", "note", "key", "value",
            "offset", "x1", "total", "TOTAL", "string");
    private static final List<String> TEXTS = List.of("", " ", "null", "NULL", "true", "NaN", "Infinity", "-", "007",
            "1.250", "1,5", "-5", "1e5", "=1+1", "'=1", "'", "\"", "a,b;c|d\te", "two\nlines", "cr\r\nlf", "\r", "\0",
            " edge\u2003", "{\"a\":1}", "[1]", "'[1]", "{", "\\x00", "0xff", "\\N", "YWJj", "é€😀", "\ufeff", "\ufffd");
    private static final List<Double> REALS = List.of(0.0, -0.0, 0.1, 1.25, 1e21, 1e-7, 100.0, Double.NaN,
            Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.MAX_VALUE, Double.MIN_VALUE);
    /// Nanoseconds since 1970 reach about so many seconds in both directions.
    private static final long SECONDS_MAX = 9_000_000_000L;

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    /// Up to three of them.
    <T> List<T> some(Supplier<T> each) {
        return Stream.generate(each).limit(random.nextInt(4)).toList();
    }

    List<String> names(int least, int most) {
        var names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        return names.subList(0, random.nextInt(least, most + 1));
    }

    String text() {
        if (oneIn(3)) return pick(TEXTS);
        var text = new StringBuilder();
        for (int left = random.nextInt(1, 12); left > 0; left--) {
            text.appendCodePoint(oneIn(8) ? random.nextInt(0xd800) : random.nextInt(' ', '~'));
        }
        return text.toString();
    }

    byte[] bytes(int length) {
        var bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    long whole() {
        return oneIn(8) ? pick(List.of(Long.MIN_VALUE, Long.MAX_VALUE, (1L << 53) + 1, 0L))
                : random.nextLong() >> random.nextInt(Long.SIZE);
    }

    double real() {
        return oneIn(4) ? pick(REALS) : random.nextGaussian() * Math.pow(10, random.nextInt(-9, 20));
    }

    BigDecimal decimal(int digits, int scale) {
        BigInteger unscaled = new BigInteger(4 * digits, random).mod(BigInteger.TEN.pow(random.nextInt(digits) + 1));
        return new BigDecimal(oneIn(2) ? unscaled : unscaled.negate(), scale);
    }

    /// None is in the first weeks of 1970, because writers take the number of such a time for one in a coarser unit.
    Instant time() {
        long seconds = random.nextLong(-SECONDS_MAX, SECONDS_MAX);
        return Instant.ofEpochSecond(seconds > 0 && seconds < SECONDS_MAX / 1_000 ? -seconds : seconds,
                oneIn(4) ? 0 : random.nextInt(1_000_000_000));
    }
}
