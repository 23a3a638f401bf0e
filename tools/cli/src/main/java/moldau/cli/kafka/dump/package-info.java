/// `kafka-dump-log.sh`, and the text of each kind of record that it prints.
package moldau.cli.kafka.dump;
