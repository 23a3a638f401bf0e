# The directory of a killed node with seals, a purge mark, a leader's pin, restored producers, a queue with a backoff and a
# delayed job, a replay's journal, a parallel consumer's commit, a promoted registry, a paused mirror and a fenced topic.
# Its audit log lies beside it, and so does a backup of a second node, whose queue can thus only come from the backup.

export SHOP_PASSWORD=throwaway

audited_changes() { run_command audit --dir "$1/audit" --changes -o json; } # DIRECTORY

read_back() { # DIRECTORY
  local topic group topics=(ledger restored copied promoted moved jobs dlq.jobs tasks pinned)
  moldau restore "$1/backup" --topics tasks --skip-existing >&2
  moldau replay dlq.jobs --yes >&2
  echo "a second replay ends with $?"
  moldau consume "${topics[@]}" --from-beginning --exit --committed --decode -f '%t %p %o %k %v\n' > "$SCRATCH/all"
  for topic in "${topics[@]}"; do echo "$topic $(grep -a "^$topic " "$SCRATCH/all" | digest)"; done
  echo "profiles $(records profiles -f '%k %v\n' | last_value_of_each_key | digest)"
  for topic in copied moved; do echo x | moldau produce $topic >&2 || echo "$topic refuses writes"; done
  for group in workers packers; do offsets_of share-groups $group; done
  kafka configs --describe --group packers | grep -oE '^ *(moldau\.)?share\.[a-z.]*=[a-z0-9]*' | tr -d ' ' | sort -u
  offsets_of consumer-groups auditor
  echo "apply: $(moldau apply "$RECIPE/cluster.yaml" --dry-run)"
  echo '"long"' > "$SCRATCH/long.avsc"
  moldau schema add :.new:count "$SCRATCH/long.avsc" | grep -qE '[0-9]{7}' && echo "a new context skips the source's schema ids"
  [ -s "$1/audited" ] && audited_changes "$1" | cmp - "$1/audited" && echo 'the audit log is the same'
  run_program "$RECIPE/Parcels.java" "$ADDRESS" | grep '^unfinished '
}
