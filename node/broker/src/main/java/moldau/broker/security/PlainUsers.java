package moldau.broker.security;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.broker.config.ListenerJaas;
import moldau.broker.connection.Credential;
import moldau.wire.sasl.Jaas;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The users that one listener's JAAS entry for PLAIN lists. A dynamic setting replaces that entry at once.
final class PlainUsers {
    private static final Logger LOG = LoggerFactory.getLogger(PlainUsers.class);
    /// Begins a JAAS option that names a user and holds a password.
    private static final String USER = "user_";
    private static final Secret DUMMY_PASSWORD = new Secret("");

    private final String key;
    /// The users of the JAAS file, which count while no setting has an entry.
    private final Map<String, Secret> withoutSetting;
    /// The user with which nodes log in here. They keep the password that they were started with, so a setting that
    /// took it away would split the cluster, also after a restart.
    private final Map<String, Secret> ofNodes = new HashMap<>();
    private String entryText;
    private volatile Map<String, Secret> passwords;

    /// @param all the node's settings, from which `jaas` was read
    /// @param servesNodes whether other nodes connect to this listener
    PlainUsers(ListenerJaas jaas, Settings all, boolean servesNodes) {
        key = jaas.key();
        entryText = all.given().get(key);
        passwords = listed(jaas.required());
        withoutSetting = entryText == null ? passwords : Map.of();
        String own = jaas.options().get("username");
        if (servesNodes && passwords.containsKey(own)) ofNodes.put(own, passwords.get(own));
    }

    private static Map<String, Secret> listed(Jaas.Entry entry) {
        var listed = new HashMap<String, Secret>();
        entry.options().forEach((name, value) -> {
            if (name.startsWith(USER)) listed.put(name.substring(USER.length()), new Secret(value));
        });
        return listed;
    }

    /// Takes the entry in the node's effective settings. On the controller's loop.
    void follow(Settings all) {
        String text = all.given().get(key);
        if (Objects.equals(text, entryText)) return;
        entryText = text;
        try {
            var next = new HashMap<>(text == null ? withoutSetting : listed(Jaas.entry(text)));
            next.putAll(ofNodes);
            passwords = next;
        } catch (IllegalArgumentException _) {
            LOG.warn("The dynamic setting {} is ignored, because it is no JAAS entry", key);
        }
    }

    boolean has(String user) {
        return passwords.containsKey(user);
    }

    /// A password is compared in any case, so that the time does not tell whether there is such a user.
    boolean accepts(String user, Secret password) {
        Map<String, Secret> now = passwords;
        return now.getOrDefault(user, DUMMY_PASSWORD).matches(password) && now.containsKey(user);
    }

    Credential credential(String user, Secret password) {
        return () -> accepts(user, password) ? Credential.Standing.VALID : Credential.Standing.GONE;
    }
}
