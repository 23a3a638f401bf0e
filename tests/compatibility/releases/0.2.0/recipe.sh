# Committed and aborted transactions, a changelog of Streams, ACLs and a SCRAM user.

store() { # DIRECTORY
  start_node "$1" log.segment.bytes=1048576 {offsets.topic,transaction.state.log}.num.partitions=3 \
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer super.users=User:ANONYMOUS
  moldau topic create money -p 3
  moldau topic create words -p 2
  timeout 300 ./moldau run "$RECIPE/TillsAndTally.java" "$ADDRESS" "$SCRATCH/state"
  kafka acls --add --allow-principal User:ann --operation Read --topic money --resource-pattern-type prefixed
  kafka acls --add --deny-principal User:bob --operation All --topic '*'
  kafka configs --alter --entity-type users --entity-name ann \
    --add-config 'SCRAM-SHA-256=[iterations=4096,password=not-a-secret]'
  stop_node TERM
}

read_back() {
  echo "money committed $(records money --committed -f '%p %o %k %v\n' | digest)"
  echo "money $(records money -f '%p %o %k %v\n' | digest)"
  # A count is eight bytes, each at most 10, which become hexadecimal digits here.
  records tally-counts-changelog -f '%k %v;' | tr '\000-\012;' '0-9a\n' | last_value_of_each_key \
    | awk '{ words[$2]++ } END { for (count in words) print words[count], "words have the count", count }'
  offsets_of consumer-groups till
  kafka acls --list | grep -oE 'principal=.*' | sort
  kafka configs --describe --entity-type users | sort
  kafka transactions list | awk 'NR > 1 { print $1, $NF }' | sort
}
