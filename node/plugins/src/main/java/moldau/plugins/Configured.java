package moldau.plugins;

/// The one instance of a plug-in that a node has. Its methods are called only through `plugin`.
record Configured<T>(Plugin<T> plugin, T instance) {}
