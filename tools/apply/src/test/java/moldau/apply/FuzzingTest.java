package moldau.apply;

import java.util.List;
import moldau.base.sim.SeedSample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class FuzzingTest {
    private static final int RUNS = 5_000;

    static List<String> decoders() {
        return Fuzzing.DECODERS.names();
    }

    @ParameterizedTest
    @MethodSource("decoders")
    void anyBytesAreReadOrFoundMalformed(String name) {
        Fuzzing.DECODERS.check(name, SeedSample.of(RUNS));
    }
}
