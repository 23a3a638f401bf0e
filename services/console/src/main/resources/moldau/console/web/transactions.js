/* Transactions that stay open: who reads committed records gets nothing that came after their first. */
import { h } from './dom.js';
import { fmt, name } from './format.js';
import { post, watch } from './api.js';
import { moldau, script } from './commands.js';
import { confirm, counted } from './change.js';
import { redraw } from './rows.js';

const who = (it) => it.id ?? `producer ${it.producer}`;

function abort(places, done) {
  const [it] = places,
    { topic, partition, offset } = it;
  const fate =
    it.id === undefined
      ? 'No coordinator reports this transaction to you, so it may be hanging and never time out.'
      : `The transaction times out ${it.endsMs > 0 ? `in ${fmt.span(it.endsMs / 1000)} at the latest` : 'at any moment'}.`;
  const place = (each) =>
    h(
      'div.lv',
      {},
      name(`${each.topic}-${each.partition}`, 12),
      h(
        'span.v.soft',
        {},
        `${counted(each.waiting, 'record waits', 'records wait')}, from offset ${fmt.int(BigInt(each.offset))}`,
      ),
    );
  confirm({
    title: `Abort the transaction of ${who(it)}?`,
    lead: fate,
    shows: [
      h('div.few', {}, places.map(place)),
      h(
        'div.loss',
        {},
        h('p', {}, h('b', {}, 'Its records will never be read as committed.')),
        h(
          'p.soft',
          {},
          `Consumers continue with the records of other producers.` +
            `${it.id === undefined ? '' : ' Its producer is fenced and has to restart.'}`,
        ),
      ),
    ],
    shell:
      it.id === undefined
        ? script(
            'kafka-transactions.sh',
            'abort',
            '--topic',
            topic,
            '--partition',
            partition,
            '--start-offset',
            offset,
          )
        : moldau('txn abort', it.id),
    act: 'Abort',
    done,
    run: () =>
      post('/api/transactions/abort', { topic, partition, offset }).then(
        () => 'The transaction was aborted',
      ),
  });
}

export function watchTransactions(box) {
  // One that a coordinator knows ends everywhere at once, any other partition by partition.
  const key = (it) =>
    it.id === undefined ? `${it.producer} ${it.topic}-${it.partition}` : it.producer;
  const row = ([id, places]) =>
    h(
      'div.lv',
      {},
      name(who(places[0]), 8),
      h('span.cut.faint', {}, [...new Set(places.map((each) => each.topic))].join(', ')),
      h('span.v.warn', {}, fmt.span(places[0].openMs / 1000)),
      h(
        'button.btn.tiny.risk.changes',
        { 'data-row': true, 'data-key': `abort ${id}`, onclick: () => abort(places, look) },
        'Abort…',
      ),
    );
  const look = watch('/api/transactions', 5000, ({ denied, unavailable, transactions, unasked, leaderless }) =>
    redraw(
      box,
      denied || unavailable
        ? h('p.faint', {}, unavailable ?? 'Some transactions are open in topics that you are not authorized to read.')
        : transactions.length
          ? h('div.few', {}, [...Map.groupBy(transactions, key)].map(row))
          : !unasked && h('p.faint', {}, 'No transaction has been open for more than 10 seconds.'),
      leaderless > 0 &&
        h('p.faint', {}, `Unknown for ${counted(leaderless, 'partition')} without a leader.`),
      unasked > 0 &&
        h(
          'p.faint',
          {},
          `Not checked: ${counted(unasked, 'partition')} with fewer blocked records.`,
        ),
    ),
  );
}
