/// When a node backs its cluster up, and where to. The work is done by [moldau.backup].
package moldau.server.backup;
