package moldau.client.common.config;

import java.util.function.Function;

/// What most validators are: a check, and the words for it in a manual.
class DescribedValidator implements ConfigDef.Validator {
    private final String description;
    private final Function<Object, String> complaint;

    /// @param complaint gives null for a value that is fine
    DescribedValidator(String description, Function<Object, String> complaint) {
        this.description = description;
        this.complaint = complaint;
    }

    @Override
    public void ensureValid(String name, Object value) {
        String wrong = complaint.apply(value);
        if (wrong != null) throw new ConfigException(name, value, wrong);
    }

    @Override
    public String toString() {
        return description;
    }
}
