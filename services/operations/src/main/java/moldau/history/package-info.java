/// The metric history of a node, its topics and groups, in one file of a fixed size. Read [NodeHistory] first.
package moldau.history;
