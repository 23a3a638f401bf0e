/* Replicas that change brokers: the plan before, and how far they have come. Also more partitions for a topic. */
import { h } from './dom.js';
import { fmt, name } from './format.js';
import { post, watch } from './api.js';
import { moldau, script } from './commands.js';
import { change, choice, confirm, counted, input, shift } from './change.js';
import { redraw } from './rows.js';
import { route } from './balancer.js';

const brokers = (ids) => ids.join(', ');
const called = (each) => name(`${each.topic}-${each.partition}`, 12);

async function planned(wish, shell) {
  const plan = await post('/api/moves', { ...wish, dry: true });
  const most = Math.max(1, ...plan.loads.map((each) => each.replicasThen));
  const loses = plan.changes.some((each) => each.to.length < each.from.length);
  const copied = plan.copies
    ? `${counted(plan.copies, 'replica is', 'replicas are')} copied${plan.bytes < 0 ? '' : `, ${fmt.bytes(plan.bytes)}`}` +
      (plan.seconds > 1 ? `, in about ${fmt.span(plan.seconds)}` : '')
    : 'nothing is copied';
  const pair = (now, then, text = fmt.int) =>
    now === then ? h('span.soft', {}, text(now)) : shift(text(now), text(then));
  const load = (each) =>
    h(
      'div.lv.load',
      { '--part': each.replicasThen / most },
      h('span', {}, `Broker ${each.broker}`),
      pair(each.replicas, each.replicasThen),
      pair(each.leads, each.leadsThen),
      pair(each.bytes, each.bytesThen, fmt.bytes),
    );
  const note = (n, text) => n > 0 && h('p.warn', {}, `${counted(n, 'partition')} ${text}`);
  const shows = [
    plan.inAll
      ? [
          h(
            'p',
            {},
            h('b', {}, counted(plan.inAll, 'partition changes', 'partitions change')),
            `; ${copied}.`,
          ),
          h(
            'div.lv.load.faint.heads',
            {},
            ['', 'Replicas', 'Leaders', 'Size'].map((text) => h('span', {}, text)),
          ),
          plan.loads.map(load),
          h('div.lv.faint.heads', {}, h('span', {}, 'Partition'), h('span.v', {}, 'Brokers')),
          h(
            'div.preview',
            { tabindex: -1 },
            plan.changes.map((each) =>
              h(
                'div.lv',
                {},
                called(each),
                h('span.soft.cut', { title: each.reason }, each.reason),
                h('span.v', {}, route(each)),
              ),
            ),
            plan.inAll > plan.changes.length &&
              h('p.faint', {}, `and ${plan.inAll - plan.changes.length} more`),
          ),
        ]
      : h('p.faint', {}, 'Nothing would move.'),
    plan.obstacles.map((each) => h('p.warn', {}, `${each}.`)),
    note(plan.fewerRacks, 'will be in fewer racks.'),
    note(plan.stays, 'will keep a replica on this broker.'),
    loses && h('div.loss', {}, h('p', {}, 'The replication factor decreases, and the removed replicas are deleted.')),
  ];
  const run = () =>
    post('/api/moves', { ...wish, seen: plan.seen }).then(() => `Reassigning ${counted(plan.inAll, 'partition')}`);
  return { shows, shell, risky: loses || plan.fewerRacks > 0, run: plan.inAll > 0 && run };
}

export function balance(nodes, done) {
  const counts = nodes.filter((each) => each.up).map((_, i) => [`${i + 1}`, `at least ${i + 1}`]);
  const copies = choice([['', 'keep the replication factor'], ...counts.slice(1)]);
  change({
    title: 'Balance the brokers',
    lead: 'Spreads replicas over racks, and evens out bytes, traffic and leaders. Clients keep working meanwhile.',
    fields: [['Replicas', copies]],
    act: 'Move',
    isWide: true,
    done,
    preview: () =>
      planned(
        { what: 'balance', replicas: copies.value || undefined },
        moldau('balance --apply', null, ...(copies.value ? ['--replicas', copies.value] : [])),
      ),
  });
}

export function drain(nodes, done) {
  const broker = choice(
    nodes.map((each) => [`${each.id}`, `${each.id}, ${each.up ? each.address : 'down'}`]),
  );
  change({
    title: 'Drain a broker',
    lead: 'Reassigns the broker’s replicas to the other brokers, so that you can decommission it.',
    fields: [['Broker', broker]],
    act: 'Move',
    isWide: true,
    done,
    preview: () =>
      planned({ what: 'drain', broker: broker.value }, moldau('broker drain', broker.value)),
  });
}

export function movePartition(topic, { id, replicas }, done) {
  const to = input({ value: brokers(replicas) });
  change({
    title: `Reassign ${topic}-${id}`,
    lead: 'List the brokers for the partition’s replicas. The first broker is the preferred leader.',
    fields: [['Brokers', to]],
    act: 'Move',
    isWide: true,
    done,
    preview() {
      if (!/^[\s,]*\d[\d\s,]*$/.test(to.value))
        throw new Error('Enter broker ids, such as 2, 3, 1.');
      return planned({ what: 'partition', topic, partition: id, to: to.value.match(/\d+/g) });
    },
  });
}

export function addPartitions(topic, now, done) {
  const count = input({ value: now + 1, inputmode: 'numeric' }),
    path = `/api/topics/${encodeURIComponent(topic)}/partitions`;
  async function preview() {
    const then = Number(count.value);
    if (!Number.isInteger(then) || then <= now)
      throw new Error(`Enter a whole number above ${fmt.int(now)}.`);
    await post(path, { count: then, dry: true });
    return {
      shows: [
        h('p', {}, shift(counted(now, 'partition'), counted(then, 'partition'))),
        h(
          'div.loss',
          {},
          h('p', {}, h('b', {}, 'Partitions cannot be removed later.')),
          h(
            'p.soft',
            {},
            'Keys will go to other partitions than before, so a consumer may get a new' +
              ' record of a key before an old one.',
          ),
        ),
      ],
      shell: moldau('topic alter', topic, '-p', then),
      risky: true,
      act: `Add ${counted(then - now, 'partition')}`,
      run: () =>
        post(path, { count: then }).then(() => `${topic} has ${counted(then, 'partition')}`),
    };
  }
  change({
    title: `More partitions for ${topic}`,
    fields: [['Total', count]],
    act: 'Add',
    preview,
    done,
  });
}

/** Keeps `box` told of the moves under way. Returns a function that asks at once. */
export function watchMoves(box) {
  const cancel = (n) =>
    confirm({
      title: 'Cancel all reassignments?',
      lead: `The partitions that are being reassigned (${fmt.int(n)}) keep their original replicas;` +
        ` the data that was already copied is deleted.`,
      act: 'Cancel reassignments',
      done: look,
      run: () => post('/api/moves/cancel', {}).then(() => 'The reassignments were cancelled'),
    });
  const elect = () =>
    change({
      title: 'Elect the preferred leaders?',
      lead: 'The first replica of each partition becomes its leader if that replica is in sync. Clients follow automatically.',
      act: 'Elect leaders',
      done: look,
      preview: () => ({
        shell: script(
          'kafka-leader-election.sh',
          '--election-type',
          'preferred',
          '--all-topic-partitions',
        ),
        run: () => post('/api/moves/elect', {}).then(() => 'The preferred leaders were elected'),
      }),
    });
  const row = (each) =>
    h(
      'div.lv',
      { '--part': each.bytes > 0 ? Math.min(1, each.copied / each.bytes) : 0 },
      called(each),
      route(each),
      h('span.soft.cut', { title: each.reason }, each.reason),
      h(
        'span.v.soft',
        {},
        each.bytes < 0 ? '–' : `${fmt.bytes(each.copied)} of ${fmt.bytes(each.bytes)}`,
      ),
    );
  const offer = (text, act, onclick) =>
    h(
      'p.offer',
      {},
      h('span.soft', {}, text),
      h('button.btn.tiny.changes', { 'data-key': act, onclick }, act),
    );
  const look = watch('/api/moves', 2000, ({ denied, unavailable, moves, inAll, waiting, seconds, misled }) =>
    redraw(
      box,
      denied || unavailable
        ? h('p.faint', {}, unavailable ?? 'You are not authorized to see reassignments.')
        : inAll + waiting
          ? [
              h('div.few', {}, moves.map(row)),
              offer(
                `${counted(inAll + waiting, 'partition')} remaining${seconds > 1 ? `, about ${fmt.span(seconds)}` : ''}.`,
                'Cancel all…',
                () => cancel(inAll + waiting),
              ),
            ]
          : [
              h('p.faint', {}, 'No reassignment is in progress.'),
              misled > 0 &&
                offer(`${counted(misled, 'partition')} not led by the preferred leader.`, 'Elect leaders…', elect),
            ],
    ),
  );
  return look;
}
