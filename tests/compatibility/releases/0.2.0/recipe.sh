# Committed and aborted transactions, a changelog of Streams, ACLs and a SCRAM user.

read_back() {
  echo "money committed $(records money --committed -f '%p %o %k %v\n' | digest)"
  echo "money $(records money -X isolation.level=read_uncommitted -f '%p %o %k %v\n' | digest)"
  # A count is eight bytes, each at most 10, which become hexadecimal digits here.
  records tally-counts-changelog -f '%k %v;' | tr '\000-\012;' '0-9a\n' | last_value_of_each_key \
    | awk '{ words[$2]++ } END { for (count in words) print words[count], "words have the count", count }'
  offsets_of consumer-groups till
  kafka acls --list | grep -oE 'principal=.*' | sort
  kafka configs --describe --entity-type users | sort
  kafka transactions list | awk 'NR > 1 { print $1, $NF }' | sort
}
