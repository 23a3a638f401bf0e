package moldau.client.common.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The result of validating one setting.
public class ConfigValue {
    private final String name;
    private final List<String> errors;
    private Object value;
    private List<Object> recommended;
    private boolean visible = true;

    public ConfigValue(String name) {
        this(name, null, new ArrayList<>(), new ArrayList<>());
    }

    public ConfigValue(String name, Object value, List<Object> recommendedValues, List<String> errorMessages) {
        this.name = name;
        this.value = value;
        this.recommended = recommendedValues;
        this.errors = errorMessages;
    }

    public String name() {
        return name;
    }

    public Object value() {
        return value;
    }

    public void value(Object value) {
        this.value = value;
    }

    public List<Object> recommendedValues() {
        return recommended;
    }

    public void recommendedValues(List<Object> recommendedValues) {
        recommended = recommendedValues;
    }

    public List<String> errorMessages() {
        return errors;
    }

    public void addErrorMessage(String errorMessage) {
        errors.add(errorMessage);
    }

    public boolean visible() {
        return visible;
    }

    public void visible(boolean visible) {
        this.visible = visible;
    }

    private List<Object> parts() {
        return Arrays.asList(name, value, recommended, errors, visible);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigValue that && parts().equals(that.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    @Override
    public String toString() {
        return parts().toString();
    }
}
