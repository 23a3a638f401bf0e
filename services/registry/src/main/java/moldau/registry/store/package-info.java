/// The topic `_schemas`: its records, what they add up to, and how one is added.
package moldau.registry.store;
