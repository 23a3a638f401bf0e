package moldau.client.common.metrics;

/// A plug-in that has metrics of its own.
public interface Monitorable {
    /// Called once, after the plug-in has been configured.
    void withPluginMetrics(PluginMetrics metrics);
}
