package moldau.broker.config;

import java.util.function.Function;
import moldau.base.Web;
import moldau.base.http.RouteOptions;
import moldau.base.settings.Secret;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.base.settings.Settings;

/// The settings that say how a node reaches one kind of HTTP server. Each kind has its own, because a webhook is often
/// on the internet while a registry is in the company's network.
public record RouteSettings(
        String server, Setting<String> proxy, Setting<String> truststore, Setting<Secret> password) {

    static RouteSettings addTo(SettingTable table, String prefix, String server) {
        return new RouteSettings(server,
                table.add(Setting.ofString(prefix + "proxy", "").internal().note(
                        "The HTTP proxy for requests to " + server + ", as `http://HOST:PORT`; empty for the JVM's.")),
                table.add(Setting.ofString(prefix + "truststore.location", "").internal()
                        .note("A PEM, JKS or PKCS12 file with the CAs of " + server + "; empty for the JVM's.")),
                table.add(Setting.ofPassword(prefix + "truststore.password").internal()
                        .note("The password of that file, if it has one.")));
    }

    /// Blocks, because it reads the truststore.
    ///
    /// @throws SettingsRefused if the settings cannot be used
    public Web.Route read(Settings settings, Function<String, byte[]> files) {
        try {
            return new RouteOptions(server).proxy(proxy.key(), settings.get(proxy))
                    .truststore(settings.get(truststore), settings.find(password).map(Secret::reveal).orElse(""))
                    .read(files);
        } catch (IllegalArgumentException e) {
            throw SettingsRefused.because(e.getMessage());
        }
    }
}
