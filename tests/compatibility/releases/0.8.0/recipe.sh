# The directory of a killed node with a resume point inside a transaction, a batch that was given up, an agreed epoch, a
# snapshot of the metadata with `cleanSinceEpoch`, a transactional id with `lastProducerEpoch`, and a paused mirror that
# knows the id of its source. A single node cannot show the effect of the two epochs, so the check sees only that they open.

read_back() { # DIRECTORY
  timeout 180 python3 "$RECIPE/producers.py" "$ADDRESS"
  moldau consume ledger gaps quiet --from-beginning --exit --committed -f '%t %o %v\n' | cut -c1-32 \
    | sort -k1,1 -k2n
  echo "copied $(records copied -X isolation.level=read_uncommitted | digest)"
  echo "by time: $(kafka get-offsets --topic ledger --time 2096000007000)"
  kafka configs --describe --entity-type brokers --entity-default | grep -oE '^ *moldau.mirror.cluster-id-of-[^=]*' | tr -d ' '
  echo x | moldau produce copied >&2 || echo 'copied refuses writes'
}
