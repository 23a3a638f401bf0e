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

/// The settings that a program passes to a client with Kafka's API. They can be any objects, and can name classes. The
/// engine takes only strings.
public final class Given {
    /// The key of the object by which the clients in a node's process log in as that node. It is not for users.
    public static final String NODE_LOGIN = "moldau.internal.node.login";

    /// The key of an internal setting, whose value lets [#withObjects] find the original objects of the settings.
    private static final String TICKET = "moldau.given.objects";
    /// The original objects by ticket. The keys are weak, so an entry lasts as long as a settings map holds its ticket.
    private static final Map<String, Map<String, Object>> BY_TICKET = Collections.synchronizedMap(new WeakHashMap<>());
    private static final AtomicLong TICKETS = new AtomicLong();

    private final Map<String, Object> values;

    /// Wraps a map or `Properties`.
    public Given(Map<?, ?> values) {
        this.values = ConfigVariables.resolve(ConfigDef.byName(values));
    }

    /// Returns the given values, with the variables of config providers resolved.
    public Map<String, Object> values() {
        return values;
    }

    /// Returns the settings as strings, except for the named ones.
    public Map<String, String> texts(String... without) {
        var texts = new TreeMap<String, String>();
        values.forEach((name, value) -> {
            if (value != null) texts.put(name, text(value));
        });
        texts.keySet().removeAll(Arrays.asList(without));
        return attach(texts, values);
    }

    /// Remembers the original objects of these strings for [#withObjects], if the strings name a plug-in for
    /// connections.
    ///
    /// @return the strings
    public static Map<String, String> attach(Map<String, String> texts, Map<String, Object> objects) {
        if (objects.containsKey(NODE_LOGIN) || texts.containsKey(SecurityKeys.SSL_ENGINE_FACTORY_CLASS)
                || texts.containsKey(SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS)
                || texts.containsKey(SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS)) {
            String ticket = Long.toString(TICKETS.incrementAndGet());
            BY_TICKET.put(ticket, objects);
            texts.put(TICKET, ticket);
        }
        return texts;
    }

    /// Returns the objects from which [#texts] were made. Frameworks such as Spring pass objects to their own plug-ins
    /// through the settings, and the engine in between handles only strings.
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

    /// Returns the value of a setting, or its default.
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

    /// Returns the given object, or a new instance of the named class. The caller configures it.
    ///
    /// @throws ConfigException if the setting is missing
    public <T> T one(String name, Class<T> kind) {
        if (!has(name)) {
            throw ConfigDef.missing(name);
        }
        return made(name, values.get(name), kind);
    }

    /// Creates and configures an instance of each class in a list. The result is empty if the setting is missing.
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
        } catch (Throwable e) {
            // The caller never gets the plug-ins created so far, so they have to be closed here.
            all.forEach(PluginCalls::close);
            throw e;
        }
        return all;
    }

    private static <T> T made(String setting, Object named, Class<T> kind) {
        return kind.isInstance(named) ? kind.cast(named) : NamedClass.instance(NamedClass.of(setting, named, kind));
    }
}
