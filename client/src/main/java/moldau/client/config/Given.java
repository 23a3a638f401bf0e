package moldau.client.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.settings.Setting;
import moldau.client.common.Configurable;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.ConfigVariables;
import moldau.client.common.config.NamedClass;
import moldau.client.common.config.types.Password;

/// The settings that a program gives to a typed client: any objects, and classes to load. Those below it
/// want texts.
public final class Given {
    private final Map<String, Object> values;

    /// @param values a map or `Properties`
    public Given(Map<?, ?> values) {
        this.values = ConfigVariables.resolve(ConfigDef.byName(values));
    }

    /// As they were given, with the variables of config providers filled in.
    public Map<String, Object> values() {
        return values;
    }

    /// Texts by name, without those that stay above.
    public Map<String, String> texts(String... without) {
        var texts = new TreeMap<String, String>();
        values.forEach((name, value) -> {
            if (value != null) texts.put(name, text(value));
        });
        texts.keySet().removeAll(Arrays.asList(without));
        return texts;
    }

    private static String text(Object value) {
        return switch (value) {
            case Class<?> type -> type.getName();
            case Password password -> password.value();
            case Collection<?> many -> String.join(",", many.stream().map(Given::text).toList());
            default -> value.toString();
        };
    }

    /// The value of one setting, or its default.
    public <T> T get(Setting<T> setting) {
        Object value = values.get(setting.key());
        return value == null ? setting.preset() : switch (setting.read(text(value))) {
            case Setting.Reading.Good<T> good -> good.value();
            case Setting.Reading.Bad<T> bad -> throw new ConfigException(bad.complaint());
        };
    }

    public boolean has(String name) {
        Object value = values.get(name);
        return value != null && !value.toString().isBlank();
    }

    /// What is given, or a new object of the class that is named. The caller configures it.
    ///
    /// @throws ConfigException if nothing is given
    public <T> T one(String name, Class<T> kind) {
        if (!has(name)) {
            throw ConfigDef.missing(name);
        }
        return made(name, values.get(name), kind);
    }

    /// New objects of all classes in a list, configured; none if nothing is given.
    public <T> List<T> all(String name, Class<T> kind) {
        var all = new ArrayList<T>();
        if (!has(name)) return all;
        Collection<?> named = values.get(name) instanceof Collection<?> many ? many
                : values.get(name) instanceof Class<?> type ? List.of(type)
                : Arrays.asList(values.get(name).toString().split(","));
        for (Object each : named) {
            T made = made(name, each, kind);
            if (made instanceof Configurable configurable) configurable.configure(values);
            all.add(made);
        }
        return all;
    }

    private static <T> T made(String setting, Object named, Class<T> kind) {
        return kind.isInstance(named) ? kind.cast(named) : NamedClass.instance(NamedClass.of(setting, named, kind));
    }
}
