/// A schema registry on the topic `_schemas`.
package moldau.registry;
