package moldau.client.common;

import java.util.Map;

/// A class that is named in a setting, and that receives all settings after it is created.
public interface Configurable {
    void configure(Map<String, ?> configs);
}
