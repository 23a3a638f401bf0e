# A paused and a promoted mirror, a deleted topic that can be undeleted, and a backup with one increment.

read_back() { # DIRECTORY
  local topic
  moldau topic undelete gone >&2
  moldau restore "$1/backup" --topics orders --as restored --skip-existing >&2
  for topic in copied promoted gone orders restored; do echo "$topic $(records $topic -f '%p %o %v\n' | digest)"; done
  echo x | moldau produce copied >&2 || echo 'the mirrored topic refuses writes'
  { offsets_of consumer-groups clerk; offsets_of consumer-groups reader; } | cut -d' ' -f1-4
}
