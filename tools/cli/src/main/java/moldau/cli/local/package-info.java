/// What lies on this machine: folders of nodes and clusters, files of settings and of secrets.
package moldau.cli.local;
