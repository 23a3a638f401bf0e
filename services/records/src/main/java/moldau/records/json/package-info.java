/// JSON as maps, lists, texts, numbers and booleans.
package moldau.records.json;
