/// `moldau cluster`: several nodes on this machine, each a process, in a folder of their own. Read
/// [moldau.cli.local.LocalCluster] first.
package moldau.cli.cluster;
