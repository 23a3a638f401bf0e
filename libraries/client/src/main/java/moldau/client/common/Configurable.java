package moldau.client.common;

import java.util.Map;

/// Something that a setting names and that is then told all settings.
public interface Configurable {
    void configure(Map<String, ?> configs);
}
