/// `moldau connect` and the `connect-*.sh` scripts, which run Apache Kafka's Connect worker in a process of its own.
/// No class of Apache's is loaded here. Read [moldau.cli.connect.ConnectCommand] first.
package moldau.cli.connect;
