/// `moldau race`: the same loads on a node of ours and on its peers, in alternation. The loads are programs for Kafka's
/// libraries, among the resources under `loads`; they are compiled when a race begins, for each library once.
package moldau.cli.race;
