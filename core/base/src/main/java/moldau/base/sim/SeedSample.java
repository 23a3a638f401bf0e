package moldau.base.sim;

/// Lets `mvn verify` try a tenth of a test's seeds. A test that uses this carries JUnit's tag `sampled`, so that the
/// long tests run it again with all of them.
public final class SeedSample {
    private SeedSample() {}

    /// Returns how many of these seeds to try in this run.
    public static int of(int seeds) {
        return Boolean.getBoolean("moldau.sample") ? (seeds + 9) / 10 : seeds;
    }
}
