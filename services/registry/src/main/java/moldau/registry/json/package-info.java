/// JSON as maps, lists, texts, numbers and booleans.
package moldau.registry.json;
