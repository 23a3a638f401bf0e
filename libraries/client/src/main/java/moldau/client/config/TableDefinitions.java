package moldau.client.config;

import java.util.List;
import java.util.function.Predicate;
import moldau.base.settings.Kind;
import moldau.base.settings.Limit;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;

/// Converts a table of settings to Kafka's [ConfigDef], so that each setting is declared only once.
public final class TableDefinitions {
    private static final String ASSIGNORS = "partition.assignment.strategy";

    private TableDefinitions() {
    }

    /// Converts a whole table.
    ///
    /// @param required settings that are required although the table does not say so
    public static ConfigDef of(SettingTable table, Setting<?>... required) {
        var definition = new ConfigDef();
        for (Setting<?> setting : required) definition.define(key(setting.required()));
        return add(definition, table, key -> !definition.names().contains(key));
    }

    /// Adds the settings whose names pass the filter.
    public static ConfigDef add(ConfigDef definition, SettingTable table, Predicate<String> wanted) {
        for (Setting<?> setting : table.all()) {
            if (wanted.test(setting.key())) definition.define(key(setting));
        }
        return definition;
    }

    private static ConfigDef.ConfigKey key(Setting<?> setting) {
        Object preset = setting.traits().required() ? ConfigDef.NO_DEFAULT_VALUE : setting.preset();
        if (setting.kind() == Kind.CLASS && preset instanceof String name) preset = NamedClass.find(name);
        // The default assignors are given as classes instead of names, because programs get classes from Kafka.
        if (setting.key().equals(ASSIGNORS) && preset instanceof List<?> names) {
            preset = names.stream().map(name -> NamedClass.find(name.toString())).toList();
        }
        return new ConfigDef.ConfigKey(setting.key(), ConfigDef.Type.valueOf(setting.kind().name()), preset,
                validator(setting), ConfigDef.Importance.valueOf(setting.traits().importance().name()), setting.note(),
                null, -1, ConfigDef.Width.NONE, setting.key(), List.of(), null, setting.traits().internal());
    }

    private static ConfigDef.Validator validator(Setting<?> setting) {
        if (setting.kind() == Kind.LIST) {
            boolean mayBeEmpty = !setting.traits().required();
            return setting.limit() instanceof Limit.Items(List<String> words, boolean empty) && !words.isEmpty()
                    ? ConfigDef.ValidList.in(empty, words.toArray(String[]::new))
                    : ConfigDef.ValidList.anyNonDuplicateValues(mayBeEmpty, setting.preset() == null);
        }
        if (setting.traits().required() && setting.limit() == Limit.NONE) return new ConfigDef.NonNullValidator();
        ConfigDef.Validator validator = validator(setting.limit());
        if (validator == null || setting.preset() != null) return validator;
        return ConfigDef.LambdaValidator.with((name, value) -> {
            if (value != null) validator.ensureValid(name, value);
        }, validator::toString);
    }

    private static ConfigDef.Validator validator(Limit limit) {
        return switch (limit) {
            case Limit.Any _ -> null;
            case Limit.Range(long min, long max) -> ConfigDef.Range.between(min, max == Long.MAX_VALUE ? null : max);
            case Limit.DoubleRange(double min, double max) -> ConfigDef.Range.between(min, max);
            case Limit.OneOf(List<String> words) -> ConfigDef.ValidString.in(words.toArray(String[]::new));
            case Limit.OneOfIgnoringCase(List<String> words) ->
                    ConfigDef.CaseInsensitiveValidString.in(words.toArray(String[]::new));
            default -> ConfigDef.LambdaValidator.with((name, value) -> {
                String complaint = value == null ? "it needs a value" : limit.complaint(value);
                if (!complaint.isEmpty()) throw new ConfigException(name, value, complaint);
            }, () -> "");
        };
    }
}
