/// What a node asks of code that its operator brings, in the broker's own words. Nothing here loads a class or knows
/// Apache's interfaces: the module `node/plugins` does. No method here throws what a plug-in threw; each says what
/// holds instead. Read [NodePlugins] first.
package moldau.broker.plugin;
