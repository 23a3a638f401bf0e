/// What a node remembers of itself, its topics and groups, in one file of a fixed size. Read [NodeHistory] first.
package moldau.history;
