/// The broker's own interfaces to plug-ins. The module `node/plugins` loads the classes and adapts Apache's interfaces.
/// No method here passes on a plug-in's exception; each documents its fallback. Read [NodePlugins] first.
package moldau.broker.plugin;
