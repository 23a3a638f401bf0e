package moldau.client.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import moldau.base.settings.SecurityKeys;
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
    /// The text by which the plug-ins of a connection find the objects among the settings: see [#withObjects].
    private static final String TICKET = "moldau.given.objects";
    /// An entry lasts as long as some settings hold its key.
    private static final Map<String, Map<String, Object>> BY_TICKET = Collections.synchronizedMap(new WeakHashMap<>());
    private static final AtomicLong TICKETS = new AtomicLong();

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
        return attach(texts, values);
    }

    /// Lets [#withObjects] find the objects that some texts were made of, if these name a plug-in for connections.
    ///
    /// @return the texts
    public static Map<String, String> attach(Map<String, String> texts, Map<String, Object> objects) {
        if (texts.containsKey(SecurityKeys.SSL_ENGINE_FACTORY_CLASS)
                || texts.containsKey(SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS)
                || texts.containsKey(SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS)) {
            String ticket = Long.toString(TICKETS.incrementAndGet());
            BY_TICKET.put(ticket, objects);
            texts.put(TICKET, ticket);
        }
        return texts;
    }

    /// What [#texts] were made of. Frameworks hand objects to their own plug-ins through the settings, as Spring does
    /// with its keys, and the engine between them knows texts only.
    public static Map<String, Object> withObjects(Map<String, String> texts) {
        var all = new HashMap<String, Object>(texts);
        all.putAll(BY_TICKET.getOrDefault(all.remove(TICKET), Map.of()));
        return all;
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
        try {
            for (Object each : named) {
                all.add(made(name, each, kind));
                if (all.getLast() instanceof Configurable configurable) configurable.configure(values);
            }
        } catch (RuntimeException e) {
            for (T each : all) close(each, e);
            throw e;
        }
        return all;
    }

    /// Nobody else has the plug-ins that were made before one failed.
    private static void close(Object plugin, RuntimeException failure) {
        try {
            if (plugin instanceof AutoCloseable closeable) closeable.close();
        } catch (Exception e) {
            failure.addSuppressed(e);
        }
    }

    private static <T> T made(String setting, Object named, Class<T> kind) {
        return kind.isInstance(named) ? kind.cast(named) : NamedClass.instance(NamedClass.of(setting, named, kind));
    }
}
