package moldau.client.consumer;

import java.util.Objects;

/// A regular expression of RE2 that brokers match against the names of topics.
public class SubscriptionPattern {
    private final String pattern;

    public SubscriptionPattern(String pattern) {
        this.pattern = Objects.requireNonNull(pattern, "The pattern cannot be null");
    }

    public String pattern() {
        return pattern;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SubscriptionPattern that && pattern.equals(that.pattern);
    }

    @Override
    public int hashCode() {
        return pattern.hashCode();
    }

    @Override
    public String toString() {
        return pattern;
    }
}
