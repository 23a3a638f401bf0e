/* Replicas that change brokers: the plan before, and how far they have come. Also more partitions for a topic. */
import { h } from './dom.js';
import { fmt, name } from './format.js';
import { post, watch } from './api.js';
import { moldau, script } from './commands.js';
import { change, choice, confirm, counted, input, shift } from './change.js';
import { redraw } from './rows.js';

const brokers = (ids) => ids.join(', ');
const called = (each) => name(`${each.topic}-${each.partition}`, 12);

async function planned(wish, shell) {
  const plan = await post('/api/moves', { ...wish, dry: true });
  const most = Math.max(1, ...plan.loads.map((each) => each.replicasThen));
  const loses = plan.changes.some((each) => each.to.length < each.from.length);
  const copied = plan.copies
    ? `${counted(plan.copies, 'copy is', 'copies are')} made${plan.bytes < 0 ? '' : `, ${fmt.bytes(plan.bytes)}`}`
    : 'nothing is copied';
  const pair = (now, then) =>
    now === then ? h('span.soft', {}, fmt.int(now)) : shift(fmt.int(now), fmt.int(then));
  const load = (each) =>
    h(
      'div.lv.load',
      { '--part': each.replicasThen / most },
      h('span', {}, `Broker ${each.broker}`),
      pair(each.replicas, each.replicasThen),
      pair(each.leads, each.leadsThen),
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
            ['', 'Copies', 'Leads'].map((text) => h('span', {}, text)),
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
                h('span.v', {}, shift(brokers(each.from), brokers(each.to))),
              ),
            ),
            plan.inAll > plan.changes.length &&
              h('p.faint', {}, `and ${plan.inAll - plan.changes.length} more`),
          ),
        ]
      : h('p.faint', {}, 'Nothing would move.'),
    note(plan.leaderless, 'cannot move without a leader to copy from.'),
    note(plan.moving, 'on the move already will be left alone.'),
    note(plan.stays, 'will keep a copy on this broker.'),
    loses && h('div.loss', {}, h('p', {}, 'Fewer copies remain; the others are deleted.')),
  ];
  const run = () =>
    post('/api/moves', { ...wish, seen: plan.seen }).then(
      () => `${counted(plan.inAll, 'partition')} on the way`,
    );
  return { shows, shell, risky: loses, run: plan.inAll > 0 && run };
}

export function balance(nodes, done) {
  const counts = nodes.filter((each) => each.up).map((_, i) => [`${i + 1}`, `at least ${i + 1}`]);
  const copies = choice([['', 'as many as each partition has'], ...counts.slice(1)]);
  change({
    title: 'Balance the brokers',
    lead: 'Evens out how many partitions each broker holds and leads. Clients go on meanwhile.',
    fields: [['Copies', copies]],
    act: 'Move',
    isWide: true,
    done,
    preview: () =>
      planned(
        { what: 'balance', replicas: copies.value || undefined },
        moldau('balance --plan', null, ...(copies.value ? ['--replicas', copies.value] : [])),
      ),
  });
}

export function drain(nodes, done) {
  const broker = choice(
    nodes.map((each) => [`${each.id}`, `${each.id}, ${each.up ? each.address : 'down'}`]),
  );
  change({
    title: 'Drain a broker',
    lead: 'Moves its copies to the other brokers, so that it can be taken away.',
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
    title: `Move ${topic}-${id}`,
    lead: 'Name the brokers that are to hold it. The first leads whenever it can.',
    fields: [['Brokers', to]],
    act: 'Move',
    isWide: true,
    done,
    preview() {
      if (!/^[\s,]*\d[\d\s,]*$/.test(to.value))
        throw new Error('Numbers of brokers, such as 2, 3, 1.');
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
      throw new Error(`A whole number above ${fmt.int(now)}.`);
    await post(path, { count: then, dry: true });
    return {
      shows: [
        h('p', {}, shift(counted(now, 'partition'), counted(then, 'partition'))),
        h(
          'div.loss',
          {},
          h('p', {}, h('b', {}, 'Partitions cannot be taken away again.')),
          h(
            'p.soft',
            {},
            'Keys will go to other partitions than before, so a reader may get a new' +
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
    fields: [['In all', count]],
    act: 'Add',
    preview,
    done,
  });
}

/** Keeps `box` told of the moves under way. Returns a function that asks at once. */
export function watchMoves(box) {
  const cancel = (n) =>
    confirm({
      title: 'Call off all moves?',
      lead: `Partitions that are still on their way (${fmt.int(n)}) stay where they were;` +
        ` what was copied of them is deleted.`,
      act: 'Call off',
      done: look,
      run: () => post('/api/moves/cancel', {}).then(() => 'The moves are called off'),
    });
  const elect = () =>
    change({
      title: 'Let the preferred brokers lead?',
      lead: 'The first broker of each partition takes over, if its copy is complete. Clients follow by themselves.',
      act: 'Hand over',
      done: look,
      preview: () => ({
        shell: script(
          'kafka-leader-election.sh',
          '--election-type',
          'preferred',
          '--all-topic-partitions',
        ),
        run: () => post('/api/moves/elect', {}).then(() => 'The preferred brokers lead'),
      }),
    });
  const row = (each) =>
    h(
      'div.lv',
      { '--part': each.bytes > 0 ? Math.min(1, each.copied / each.bytes) : 0 },
      called(each),
      shift(brokers(each.from), brokers(each.to)),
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
      h('button.btn.tiny', { 'data-key': act, onclick }, act),
    );
  const look = watch('/api/moves', 2000, ({ denied, moves, inAll, misled }) =>
    redraw(
      box,
      denied
        ? h('p.faint', {}, 'You may not see them.')
        : inAll
          ? [
              h('div.few', {}, moves.map(row)),
              offer(`${counted(inAll, 'partition')} to go.`, 'Call off…', () => cancel(inAll)),
            ]
          : [
              h('p.faint', {}, 'None is on its way.'),
              misled > 0 &&
                offer(`${counted(misled, 'partition')} led by a stand-in.`, 'Hand over…', elect),
            ],
    ),
  );
  return look;
}
