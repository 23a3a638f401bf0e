package moldau.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

class DigitsTest {
    @Test
    void exactlyTheNumbersThatFitIntoALongMatch() {
        BigInteger largest = BigInteger.valueOf(Long.MAX_VALUE);
        for (int power = 0; power <= 19; power++) {
            BigInteger step = BigInteger.TEN.pow(power);
            for (BigInteger each : List.of(BigInteger.ZERO, step, largest.subtract(step), largest, largest.add(step))) {
                boolean fits = each.signum() >= 0 && each.compareTo(largest) <= 0;
                assertEquals(fits, each.toString().matches(Digits.LONG), each::toString);
            }
        }
    }
}
