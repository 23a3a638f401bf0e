package moldau.server;

import moldau.base.MoldauVersion;

/// What this build calls itself.
public final class Version {
    /// The release of Apache Kafka whose behaviour we have.
    static final String KAFKA = "4.4.0";

    private Version() {}

    /// The name of the product and its version.
    public static String text() {
        return "Moldau " + MoldauVersion.NUMBER;
    }

    /// What Kafka's scripts answer to `--version`: the release whose behaviour we have, and ourselves.
    public static String asKafka() {
        return KAFKA + " (" + text() + ")";
    }
}
