package org.apache.kafka.common.utils.internals;

/// Where Connect's converters and transformations of 4.4 ask for their version.
public final class AppInfoParser {
    private AppInfoParser() {}

    public static String getVersion() {
        return org.apache.kafka.common.utils.AppInfoParser.getVersion();
    }
}
