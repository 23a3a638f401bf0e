package moldau.client.common;

import java.util.Map;
import java.util.Objects;

/// Identifies a metric by its name, its group and its tags.
public final class MetricName {
    private final String name;
    private final String group;
    private final String description;
    private final Map<String, String> tags;
    private int hashCode;

    public MetricName(String name, String group, String description, Map<String, String> tags) {
        this.name = Objects.requireNonNull(name);
        this.group = Objects.requireNonNull(group);
        this.description = Objects.requireNonNull(description);
        this.tags = Objects.requireNonNull(tags);
    }

    public String name() {
        return name;
    }

    public String group() {
        return group;
    }

    public Map<String, String> tags() {
        return tags;
    }

    public String description() {
        return description;
    }

    /// Compares names, groups and tags, and ignores descriptions.
    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof MetricName that
                && name.equals(that.name) && group.equals(that.group) && tags.equals(that.tags);
    }

    @Override
    public int hashCode() {
        if (hashCode == 0) hashCode = Objects.hash(name, group, tags);
        return hashCode;
    }

    @Override
    public String toString() {
        return "MetricName [name=" + name + ", group=" + group + ", description=" + description
                + ", tags=" + tags + "]";
    }
}
