/// `moldau backup`, `restore` and `rekey`. The work is done by [moldau.backup], which nodes use too.
package moldau.cli.backup;
