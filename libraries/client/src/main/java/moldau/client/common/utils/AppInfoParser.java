package moldau.client.common.utils;

import moldau.base.MoldauVersion;

/// Which client this is, for frameworks that choose their calls by it.
public class AppInfoParser {
    /// The release of Kafka whose public classes these are.
    public static String getVersion() {
        return "4.4.0";
    }

    /// Says that it is Moldau, and which.
    public static String getCommitId() {
        return "moldau-" + MoldauVersion.NUMBER;
    }
}
