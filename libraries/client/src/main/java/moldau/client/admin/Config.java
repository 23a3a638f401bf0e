package moldau.client.admin;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/// The settings of one resource.
public class Config {
    private final Map<String, ConfigEntry> entries = new LinkedHashMap<>();

    public Config(Collection<ConfigEntry> entries) {
        for (ConfigEntry each : entries) this.entries.put(each.name(), each);
    }

    public Collection<ConfigEntry> entries() {
        return entries.values();
    }

    /// Returns the setting with this name, or null if there is none.
    public ConfigEntry get(String name) {
        return entries.get(name);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Config that && entries.equals(that.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return "Config(entries=" + entries.values() + ")";
    }
}
