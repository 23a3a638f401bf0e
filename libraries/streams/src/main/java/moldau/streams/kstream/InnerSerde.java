package moldau.streams.kstream;

import java.util.Map;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsConfig;

/// The serde of the key in a windowed key, when a setting names it.
final class InnerSerde {
    private InnerSerde() {
    }

    /// Creates and configures the serde that `newer` names, or else the older shared setting. Null if neither is set.
    static Serde<?> named(String newer, Map<String, ?> configs, boolean isKey) {
        String setting = configs.get(newer) != null ? newer : StreamsConfig.WINDOWED_INNER_CLASS_SERDE;
        Object value = configs.get(setting);
        if (value == null) {
            return null;
        }
        Serde<?> serde = NamedClass.instance(NamedClass.of(setting, value, Serde.class));
        serde.configure(configs, isKey);
        return serde;
    }

    /// @throws IllegalArgumentException if the constructor and the setting name different classes, or neither names one
    static void checkGivenOnce(Object given, Object named, String setting) {
        if (given == null && named == null) {
            throw new IllegalArgumentException("The serde of the key in the window is missing: pass"
                    + " it to the constructor or set " + setting + " to its class.");
        }
        if (given != null && named != null && given.getClass() != named.getClass()) {
            throw new IllegalArgumentException("The serde of the key in the window is "
                    + given.getClass().getName() + " by the constructor, but " + setting + " says "
                    + named.getClass().getName() + ". Drop one of them.");
        }
    }

    static long windowSizeMs(Long given, Object configured) {
        if (given == null == (configured == null)) {
            throw new IllegalArgumentException("Give the size of the windows once: to the deserializer's constructor,"
                    + " or as " + StreamsConfig.WINDOW_SIZE_MS_CONFIG + ".");
        }
        if (given != null) {
            return given;
        }
        try {
            return Long.parseLong(configured.toString().trim());
        } catch (NumberFormatException _) {
            throw new ConfigException(StreamsConfig.WINDOW_SIZE_MS_CONFIG, configured,
                    "it must be a number of milliseconds");
        }
    }
}
