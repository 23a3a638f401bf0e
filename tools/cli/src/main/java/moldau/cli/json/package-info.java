/// Reads JSON files for `moldau produce`: an array, JSON Lines, or indented values one after another.
package moldau.cli.json;
