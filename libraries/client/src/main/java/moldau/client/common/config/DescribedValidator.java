package moldau.client.common.config;

import java.util.function.Function;

/// The base of most validators, which consists of a check and its description for the documentation.
class DescribedValidator implements ConfigDef.Validator {
    private final String description;
    private final Function<Object, String> errorMessageOf;

    /// @param errorMessageOf returns the error message for an invalid value, and null for a valid one
    DescribedValidator(String description, Function<Object, String> errorMessageOf) {
        this.description = description;
        this.errorMessageOf = errorMessageOf;
    }

    @Override
    public void ensureValid(String name, Object value) {
        String wrong = errorMessageOf.apply(value);
        if (wrong != null) throw new ConfigException(name, value, wrong);
    }

    @Override
    public String toString() {
        return description;
    }
}
