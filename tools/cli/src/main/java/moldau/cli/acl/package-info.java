/// `moldau acl`: who may do what, and by which rule. [Rules] asks the cluster, for Kafka's tool too.
package moldau.cli.acl;
