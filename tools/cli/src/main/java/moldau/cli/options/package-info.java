/// The reading of a command line. Read [moldau.cli.options.Grammar] first.
package moldau.cli.options;
