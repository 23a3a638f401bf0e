/// Local state on this machine: the directories of nodes and clusters, settings files and secret files.
package moldau.cli.local;
