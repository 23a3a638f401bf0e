# A paused and a promoted mirror, a deleted topic that can be undeleted, and a backup with one increment.

store() { # DIRECTORY
  local topic source source_pid
  start_node "$SCRATCH/source" moldau.http.listeners= offsets.topic.num.partitions=3
  source=$ADDRESS source_pid=$NODE_PID
  for topic in copied promoted; do
    moldau topic create $topic -c retention.ms=-1
    seq 500 | moldau produce $topic
  done
  moldau consume promoted -g clerk --from-beginning -n 120 > /dev/null

  start_node "$1" moldau.http.listeners= offsets.topic.num.partitions=3 moldau.topic.undelete.{hours=8760,min.free.percent=0}
  for topic in copied promoted; do
    moldau mirror create $topic --from "$source" --topics $topic
    await "$topic is mirrored" is_mirrored $topic
  done
  moldau mirror pause copied
  moldau mirror promote promoted
  echo after | moldau produce promoted

  moldau topic create orders -p 2 -c retention.ms=-1
  mkdir "$1/backup"
  produce_numbers orders 1 1000
  moldau backup "$1/backup"
  produce_numbers orders 1001 1500
  moldau backup "$1/backup"

  moldau topic create gone -c retention.ms=-1
  seq 300 | moldau produce gone
  moldau consume gone -g reader --from-beginning -n 70 > /dev/null
  moldau topic delete gone --yes
  await 'the log of the deleted topic is set aside' test ! -e "$1/data/gone-0"
  stop_node TERM
  NODE_PID=$source_pid stop_node TERM
}

is_mirrored() { (($(records "$1" | wc -l) == 500)); }

read_back() { # DIRECTORY
  local topic
  moldau topic undelete gone >&2
  moldau restore "$1/backup" --topics orders --as restored --skip-existing >&2
  for topic in copied promoted gone orders restored; do echo "$topic $(records $topic -f '%p %o %v\n' | digest)"; done
  echo x | moldau produce copied >&2 || echo 'the mirrored topic refuses writes'
  { offsets_of consumer-groups clerk; offsets_of consumer-groups reader; } | cut -d' ' -f1-4
}
