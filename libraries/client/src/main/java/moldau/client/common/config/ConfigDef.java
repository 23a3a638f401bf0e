package moldau.client.common.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import moldau.base.settings.SecuritySettings;
import moldau.client.common.config.types.Password;
import moldau.client.config.TableDefinitions;

/// The definitions of settings: their names, types, defaults and limits.
///
/// ```java
/// var definition = new ConfigDef().define("retries", Type.INT, 3, Range.atLeast(0), Importance.LOW, "How often.");
/// int retries = new AbstractConfig(definition, properties).getInt("retries");
/// ```
public class ConfigDef {
    /// The default of a required setting.
    public static final Object NO_DEFAULT_VALUE = new Object();

    private final Map<String, ConfigKey> keys = new LinkedHashMap<>();
    private final List<String> groups = new ArrayList<>();

    public ConfigDef() {
    }

    public ConfigDef(ConfigDef base) {
        keys.putAll(base.keys);
        groups.addAll(base.groups);
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(keys.keySet());
    }

    public Map<String, ConfigKey> configKeys() {
        return keys;
    }

    public List<String> groups() {
        return groups;
    }

    public Map<String, Object> defaultValues() {
        var defaults = new HashMap<String, Object>();
        keys.values().stream().filter(ConfigKey::hasDefault).forEach(key -> defaults.put(key.name, key.defaultValue));
        return defaults;
    }

    public ConfigDef define(ConfigKey key) {
        if (keys.putIfAbsent(key.name, key) != null) throw new ConfigException(key.name + " has a definition already.");
        if (key.group != null && !groups.contains(key.group)) groups.add(key.group);
        return this;
    }

    /// Defines a setting.
    ///
    /// @param dependents the settings whose recommended values depend on this one
    /// @param alternativeString the text that documentation shows instead of the default
    public ConfigDef define(String name, Type type, Object defaultValue, Validator validator, Importance importance,
            String documentation, String group, int orderInGroup, Width width, String displayName,
            List<String> dependents, Recommender recommender, String alternativeString) {
        return define(new ConfigKey(name, type, defaultValue, validator, importance, documentation, group, orderInGroup,
                width, displayName, dependents, recommender, false, alternativeString));
    }

    public ConfigDef define(String name, Type type, Importance importance, String documentation) {
        return define(name, type, NO_DEFAULT_VALUE, null, importance, documentation, null, -1, Width.NONE, name,
                List.of(), null, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Importance importance, String documentation) {
        return define(name, type, defaultValue, null, importance, documentation, null, -1, Width.NONE, name, List.of(),
                null, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Importance importance, String documentation,
            String alternativeString) {
        return define(name, type, defaultValue, null, importance, documentation, null, -1, Width.NONE, name, List.of(),
                null, alternativeString);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Validator validator, Importance importance,
            String documentation) {
        return define(name, type, defaultValue, validator, importance, documentation, null, -1, Width.NONE, name,
                List.of(), null, null);
    }

    public ConfigDef define(String name, Type type, Importance importance, String documentation, String group,
            int orderInGroup, Width width, String displayName) {
        return define(name, type, NO_DEFAULT_VALUE, null, importance, documentation, group, orderInGroup, width,
                displayName, List.of(), null, null);
    }

    public ConfigDef define(String name, Type type, Importance importance, String documentation, String group,
            int orderInGroup, Width width, String displayName, List<String> dependents) {
        return define(name, type, NO_DEFAULT_VALUE, null, importance, documentation, group, orderInGroup, width,
                displayName, dependents, null, null);
    }

    public ConfigDef define(String name, Type type, Importance importance, String documentation, String group,
            int orderInGroup, Width width, String displayName, Recommender recommender) {
        return define(name, type, NO_DEFAULT_VALUE, null, importance, documentation, group, orderInGroup, width,
                displayName, List.of(), recommender, null);
    }

    public ConfigDef define(String name, Type type, Importance importance, String documentation, String group,
            int orderInGroup, Width width, String displayName, List<String> dependents, Recommender recommender) {
        return define(name, type, NO_DEFAULT_VALUE, null, importance, documentation, group, orderInGroup, width,
                displayName, dependents, recommender, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Importance importance, String documentation,
            String group, int orderInGroup, Width width, String displayName) {
        return define(name, type, defaultValue, null, importance, documentation, group, orderInGroup, width,
                displayName, List.of(), null, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Importance importance, String documentation,
            String group, int orderInGroup, Width width, String displayName, List<String> dependents) {
        return define(name, type, defaultValue, null, importance, documentation, group, orderInGroup, width,
                displayName, dependents, null, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Importance importance, String documentation,
            String group, int orderInGroup, Width width, String displayName, Recommender recommender) {
        return define(name, type, defaultValue, null, importance, documentation, group, orderInGroup, width,
                displayName, List.of(), recommender, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Importance importance, String documentation,
            String group, int orderInGroup, Width width, String displayName, List<String> dependents,
            Recommender recommender) {
        return define(name, type, defaultValue, null, importance, documentation, group, orderInGroup, width,
                displayName, dependents, recommender, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Validator validator, Importance importance,
            String documentation, String group, int orderInGroup, Width width, String displayName) {
        return define(name, type, defaultValue, validator, importance, documentation, group, orderInGroup, width,
                displayName, List.of(), null, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Validator validator, Importance importance,
            String documentation, String group, int orderInGroup, Width width, String displayName,
            List<String> dependents) {
        return define(name, type, defaultValue, validator, importance, documentation, group, orderInGroup, width,
                displayName, dependents, null, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Validator validator, Importance importance,
            String documentation, String group, int orderInGroup, Width width, String displayName,
            Recommender recommender) {
        return define(name, type, defaultValue, validator, importance, documentation, group, orderInGroup, width,
                displayName, List.of(), recommender, null);
    }

    public ConfigDef define(String name, Type type, Object defaultValue, Validator validator, Importance importance,
            String documentation, String group, int orderInGroup, Width width, String displayName,
            List<String> dependents, Recommender recommender) {
        return define(name, type, defaultValue, validator, importance, documentation, group, orderInGroup, width,
                displayName, dependents, recommender, null);
    }

    public ConfigDef defineInternal(String name, Type type, Object defaultValue, Importance importance) {
        return defineInternal(name, type, defaultValue, null, importance, "");
    }

    /// Defines a setting that is left out of the documentation.
    public ConfigDef defineInternal(String name, Type type, Object defaultValue, Validator validator,
            Importance importance, String documentation) {
        return define(new ConfigKey(name, type, defaultValue, validator, importance, documentation, "", -1, Width.NONE,
                name, List.of(), null, true));
    }

    public ConfigDef withClientSslSupport() {
        return TableDefinitions.add(this, SecuritySettings.TABLE, key -> key.startsWith("ssl."));
    }

    public ConfigDef withClientSaslSupport() {
        return TableDefinitions.add(this, SecuritySettings.TABLE, key -> key.startsWith("sasl."));
    }

    /// Adds all settings of `child`, with a prefix.
    public void embed(String keyPrefix, String groupPrefix, int startingOrd, ConfigDef child) {
        int order = startingOrd;
        for (ConfigKey key : child.keys.values()) {
            define(new ConfigKey(keyPrefix + key.name, key.type, key.defaultValue,
                    key.validator == null ? null : LambdaValidator.with(
                            (_, value) -> key.validator.ensureValid(key.name, value), key.validator::toString),
                    key.importance, key.documentation, key.group == null ? groupPrefix : groupPrefix + ": " + key.group,
                    order++, key.width, key.displayName,
                    key.dependents == null ? null : key.dependents.stream().map(keyPrefix::concat).toList(),
                    key.recommender == null ? null : new EmbeddedRecommender(keyPrefix, key.recommender),
                    key.internalConfig, key.alternativeString));
        }
    }

    /// Returns the typed values of all defined settings.
    ///
    /// @throws ConfigException for the first setting that is invalid or missing
    public Map<String, Object> parse(Map<?, ?> props) {
        for (String name : undefinedDependents()) throw new ConfigException(undefined(name));
        var values = new HashMap<String, Object>();
        keys.forEach((name, key) -> values.put(name, parseValue(key, props.get(name), props.containsKey(name))));
        return values;
    }

    static Object parseValue(ConfigKey key, Object given, boolean isGiven) {
        if (!isGiven && !key.hasDefault()) throw missing(key.name);
        Object value = isGiven ? parseType(key.name, given, key.type) : key.defaultValue;
        if (key.validator instanceof ValidList && value instanceof List<?> items) {
            // Duplicate items are dropped before validation, so that existing configuration files that have them keep
            // working.
            value = new ArrayList<>(new LinkedHashSet<>(items));
        }
        if (key.validator != null) key.validator.ensureValid(key.name, value);
        return value;
    }

    /// Returns the given values by name, including the defaults of a `Properties`.
    public static Map<String, Object> byName(Map<?, ?> given) {
        var named = new HashMap<String, Object>();
        if (given instanceof Properties properties) {
            properties.stringPropertyNames().forEach(name -> named.put(name, properties.getProperty(name)));
        }
        given.forEach((key, value) -> {
            if (!(key instanceof String name)) {
                throw new ConfigException(String.valueOf(key), value, "the name of a setting must be a string");
            }
            named.put(name, value);
        });
        return named;
    }

    /// Returns the exception for a required setting that is missing.
    public static ConfigException missing(String name) {
        return new ConfigException("The setting \"" + name + "\" has no default and has to be given.");
    }

    static String undefined(String name) {
        return "A setting has " + name + " among its dependents, but nothing of that name is defined.";
    }

    List<String> undefinedDependents() {
        return keys.values().stream().filter(key -> key.dependents != null).flatMap(key -> key.dependents.stream())
                .filter(name -> !keys.containsKey(name)).distinct().toList();
    }

    public List<ConfigValue> validate(Map<String, String> props) {
        return new ArrayList<>(validateAll(props).values());
    }

    /// Validates all settings. Unlike [#parse], it continues after an error.
    public Map<String, ConfigValue> validateAll(Map<String, String> props) {
        return new ConfigValidation(this, props).run();
    }

    public static Object parseType(String name, Object value, Type type) {
        return ConfigTypes.parse(name, value, type);
    }

    /// Converts a value to a string. Passwords stay hidden.
    public static String convertToString(Object parsedValue, Type type) {
        return ConfigTypes.text(parsedValue, type);
    }

    /// Converts values to strings that parse to the same values, so passwords are visible. Null values are left out.
    public static Map<String, String> convertToStringMapWithPasswordValues(Map<String, ?> configs) {
        var texts = new HashMap<String, String>();
        configs.forEach((name, value) -> {
            String text = value instanceof Password password ? password.value()
                    : convertToString(value, value instanceof List ? Type.LIST : Type.CLASS);
            if (text != null) texts.put(name, text);
        });
        return texts;
    }

    protected List<String> headers() {
        return ConfigManual.COLUMNS;
    }

    protected String getConfigValue(ConfigKey key, String headerName) {
        return ConfigManual.cell(key, headerName);
    }

    public String toHtmlTable() {
        return toHtmlTable(Map.of());
    }

    public String toHtmlTable(Map<String, String> dynamicUpdateModes) {
        return new ConfigManual(this).htmlTable(dynamicUpdateModes);
    }

    public String toHtml() {
        return toHtml(Map.of());
    }

    public String toHtml(Map<String, String> dynamicUpdateModes) {
        return toHtml(4, Function.identity(), dynamicUpdateModes);
    }

    public String toHtml(int headerDepth, Function<String, String> idGenerator) {
        return toHtml(headerDepth, idGenerator, Map.of());
    }

    public String toHtml(int headerDepth, Function<String, String> idGenerator,
            Map<String, String> dynamicUpdateModes) {
        return new ConfigManual(this).htmlList(headerDepth, idGenerator, dynamicUpdateModes);
    }

    public String toRst() {
        return new ConfigManual(this).rst();
    }

    public String toEnrichedRst() {
        return new ConfigManual(this).rstByGroups();
    }

    /// The type of a setting's value.
    public enum Type {
        BOOLEAN, STRING, INT, SHORT, LONG, DOUBLE, LIST, CLASS, PASSWORD;

        public boolean isSensitive() {
            return this == PASSWORD;
        }
    }

    /// How likely a user is to need a setting.
    public enum Importance { HIGH, MEDIUM, LOW }

    /// How wide a setting's field is in a form.
    public enum Width { NONE, SHORT, MEDIUM, LONG }

    /// Recommends values for a setting, given the values of the others.
    public interface Recommender {
        List<Object> validValues(String name, Map<String, Object> parsedConfig);

        boolean visible(String name, Map<String, Object> parsedConfig);
    }

    /// Checks the value of a setting.
    public interface Validator {
        /// Checks a value.
        ///
        /// @throws ConfigException if it is invalid
        void ensureValid(String name, Object value);
    }

    /// The definition of one setting.
    public static class ConfigKey {
        public final String name;
        public final Type type;
        public final String documentation;
        public final Object defaultValue;
        public final Validator validator;
        public final Importance importance;
        public final String group;
        public final int orderInGroup;
        public final Width width;
        public final String displayName;
        public final List<String> dependents;
        public final Recommender recommender;
        public final boolean internalConfig;
        public final String alternativeString;

        public ConfigKey(String name, Type type, Object defaultValue, Validator validator, Importance importance,
                String documentation, String group, int orderInGroup, Width width, String displayName,
                List<String> dependents, Recommender recommender, boolean internalConfig) {
            this(name, type, defaultValue, validator, importance, documentation, group, orderInGroup, width,
                    displayName, dependents, recommender, internalConfig, null);
        }

        private ConfigKey(String name, Type type, Object defaultValue, Validator validator, Importance importance,
                String documentation, String group, int orderInGroup, Width width, String displayName,
                List<String> dependents, Recommender recommender, boolean internalConfig, String alternativeString) {
            this.name = name;
            this.type = type;
            this.defaultValue = defaultValue == NO_DEFAULT_VALUE ? defaultValue : parseType(name, defaultValue, type);
            this.validator = validator;
            this.importance = importance;
            this.documentation = documentation;
            this.group = group;
            this.orderInGroup = orderInGroup;
            this.width = width;
            this.displayName = displayName;
            this.dependents = dependents;
            this.recommender = recommender;
            this.internalConfig = internalConfig;
            this.alternativeString = alternativeString;
            if (validator != null && hasDefault()) validator.ensureValid(name, this.defaultValue);
        }

        public boolean hasDefault() {
            return defaultValue != NO_DEFAULT_VALUE;
        }

        public Type type() {
            return type;
        }
    }

    /// Accepts numbers within inclusive bounds.
    public static class Range extends DescribedValidator implements Validator {
        private Range(Number min, Number max) {
            super(min == null ? max == null ? "[...]" : "[...," + max + "]"
                    : "[" + min + ",..." + (max == null ? "" : "," + max) + "]", ValueChecks.range(min, max));
        }

        public static Range atLeast(Number min) {
            return new Range(min, null);
        }

        public static Range between(Number min, Number max) {
            return new Range(min, max);
        }
    }

    /// Accepts one of the given strings.
    public static class ValidString extends DescribedValidator implements Validator {
        private ValidString(List<String> words) {
            super(words.toString(), ValueChecks.oneOf(words));
        }

        public static ValidString in(String... validStrings) {
            return new ValidString(Arrays.asList(validStrings));
        }
    }

    /// Accepts one of the given strings, ignoring case.
    public static class CaseInsensitiveValidString extends DescribedValidator implements Validator {
        private CaseInsensitiveValidString(List<String> words) {
            super("(case insensitive) " + words, ValueChecks.oneOfIgnoringCase(words));
        }

        public static CaseInsensitiveValidString in(String... validStrings) {
            return new CaseInsensitiveValidString(Arrays.asList(validStrings));
        }
    }

    /// Accepts lists without empty or repeated items, and can restrict the items to given strings.
    public static class ValidList extends DescribedValidator implements Validator {
        private ValidList(List<String> words, boolean mayBeEmpty, boolean mayBeNull) {
            super(words.isEmpty() ? "" : words.toString(), ValueChecks.items(words, mayBeEmpty, mayBeNull));
        }

        public static ValidList anyNonDuplicateValues(boolean isEmptyAllowed, boolean isNullAllowed) {
            return new ValidList(List.of(), isEmptyAllowed, isNullAllowed);
        }

        public static ValidList in(String... validStrings) {
            return in(true, validStrings);
        }

        public static ValidList in(boolean isEmptyAllowed, String... validStrings) {
            if (!isEmptyAllowed && validStrings.length == 0) {
                throw new IllegalArgumentException("A list that cannot be empty needs at least one valid value.");
            }
            return new ValidList(List.of(validStrings), isEmptyAllowed, false);
        }
    }

    /// Accepts lists up to a maximum size.
    public static class ListSize extends DescribedValidator implements Validator {
        private ListSize(int most) {
            super("a list of at most " + most + " items",
                    value -> ((List<?>) value).size() > most ? "the list may have " + most + " items at most" : null);
        }

        public static ListSize atMostOfSize(int maxSize) {
            return new ListSize(maxSize);
        }
    }

    /// Accepts any value except null.
    public static class NonNullValidator extends DescribedValidator implements Validator {
        public NonNullValidator() {
            super("non-null string", value -> value == null ? "it needs a value" : null);
        }
    }

    /// Accepts null and strings that are not empty.
    public static class NonEmptyString extends DescribedValidator implements Validator {
        public NonEmptyString() {
            super("non-empty string", value -> "".equals(value) ? ValueChecks.EMPTY : null);
        }
    }

    /// Accepts null and strings that are not empty and have no control characters.
    public static class NonEmptyStringWithoutControlChars extends DescribedValidator implements Validator {
        public NonEmptyStringWithoutControlChars() {
            super("a string of printable characters", ValueChecks::printable);
        }

        public static NonEmptyStringWithoutControlChars nonEmptyStringWithoutControlChars() {
            return new NonEmptyStringWithoutControlChars();
        }
    }

    /// A validator made of two functions.
    public static class LambdaValidator implements Validator {
        private final BiConsumer<String, Object> check;
        private final Supplier<String> description;

        private LambdaValidator(BiConsumer<String, Object> check, Supplier<String> description) {
            this.check = check;
            this.description = description;
        }

        public static LambdaValidator with(BiConsumer<String, Object> ensureValid, Supplier<String> toStringFunction) {
            return new LambdaValidator(ensureValid, toStringFunction);
        }

        @Override
        public void ensureValid(String name, Object value) {
            check.accept(name, value);
        }

        @Override
        public String toString() {
            return description.get();
        }
    }

    /// Accepts the values that all of its validators accept.
    public static class CompositeValidator implements Validator {
        private final List<Validator> validators;

        private CompositeValidator(List<Validator> validators) {
            this.validators = validators;
        }

        public static CompositeValidator of(Validator... validators) {
            return new CompositeValidator(List.of(validators));
        }

        @Override
        public void ensureValid(String name, Object value) {
            validators.forEach(validator -> validator.ensureValid(name, value));
        }

        @Override
        public String toString() {
            return validators.stream().map(String::valueOf).collect(Collectors.joining(", "));
        }
    }
}
