package moldau.plugins;

import java.util.function.Function;
import moldau.broker.config.NodeSettings;
import moldau.broker.plugin.NodePlugins;

/// The entry point of this module. A node instantiates it by name to create the configured plug-ins.
public final class ApacheAdapter implements NodePlugins.Adapter {
    @Override
    public NodePlugins open(NodeSettings node, Function<String, Class<?>> classes) {
        var all = new AdaptedPlugins(node, classes);
        try {
            all.make();
            return all;
        } catch (RuntimeException | Error e) {
            all.close();
            throw e;
        }
    }
}
