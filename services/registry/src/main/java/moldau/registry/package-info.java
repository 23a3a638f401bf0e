/// A schema registry on the topic `_schemas`, and records read and written by it.
package moldau.registry;
