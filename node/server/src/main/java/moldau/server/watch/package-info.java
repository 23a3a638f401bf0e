/// A node looks at itself and its cluster every ten seconds, remembers what it saw, and warns. Read [NodeWatch] first.
package moldau.server.watch;
