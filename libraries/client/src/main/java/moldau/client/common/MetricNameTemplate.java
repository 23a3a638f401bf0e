package moldau.client.common;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/// The name of a metric without the values of its tags.
public class MetricNameTemplate {
    private final String name;
    private final String group;
    private final String description;
    private final Set<String> tags;

    public MetricNameTemplate(String name, String group, String description, Set<String> tagsNames) {
        this.name = Objects.requireNonNull(name);
        this.group = Objects.requireNonNull(group);
        this.description = Objects.requireNonNull(description);
        this.tags = new LinkedHashSet<>(tagsNames);
    }

    public MetricNameTemplate(String name, String group, String description, String... tagsNames) {
        this(name, group, description, new LinkedHashSet<>(Arrays.asList(tagsNames)));
    }

    public String name() {
        return name;
    }

    public String group() {
        return group;
    }

    public String description() {
        return description;
    }

    public Set<String> tags() {
        return tags;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MetricNameTemplate that
                && name.equals(that.name) && group.equals(that.group) && tags.equals(that.tags);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, group, tags);
    }

    @Override
    public String toString() {
        return "name=" + name + ", group=" + group + ", tags=" + tags;
    }
}
