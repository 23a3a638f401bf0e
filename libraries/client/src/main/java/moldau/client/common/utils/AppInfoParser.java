package moldau.client.common.utils;

import moldau.base.MoldauVersion;

/// Reports the client's version, for frameworks that depend on it.
public class AppInfoParser {
    /// Returns the Kafka release whose API this client implements.
    public static String getVersion() {
        return "4.4.0";
    }

    /// Returns an id that names Moldau and its release.
    public static String getCommitId() {
        return "moldau-" + MoldauVersion.NUMBER;
    }
}
