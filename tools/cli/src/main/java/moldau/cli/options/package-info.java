/// Command-line parsing. Read [moldau.cli.options.Grammar] first.
package moldau.cli.options;
