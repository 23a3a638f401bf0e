/* A reset of offsets: its preview, its execution and its command, all made from the same request. */
import { h } from './dom.js';
import { fmt } from './format.js';
import { post } from './api.js';
import { moldau } from './commands.js';
import { counted } from './change.js';

const TARGET_OPTIONS = {
  start: () => ['--to', 'start'],
  end: () => ['--to', 'end'],
  time: ({ at }) => ['--to', `@${fmt.iso(at).replace('.000', '')}`],
  offset: ({ offset }) => ['--to', offset],
  by: ({ by }) => ['--by', by],
};

/** Gives the node's preview of `request`, with `apply` to carry out exactly that, and its `command`. */
export async function planReset(group, request) {
  const path = `/api/groups/${encodeURIComponent(group)}/reset`;
  const preview = await post(path, { ...request, dry: true });
  const options = [
    ...(request.topic === undefined ? [] : ['--topic', request.topic]),
    ...(request.partition === undefined ? [] : ['-p', request.partition]),
    ...TARGET_OPTIONS[request.to](request),
  ];
  return {
    ...preview,
    apply: () => post(path, { ...request, seen: preview.seen }),
    command: (...more) => moldau('group reset', group, ...options, ...more),
  };
}

/** Warns of active members, which prevent a reset, and of a reset's side effect on a share group. */
export const resetWarnings = ({ members, isShared }) => [
  isShared && h('p.warn', {}, 'A share group forgets which later records it has finished, and gets them again.'),
  members > 0 &&
    h(
      'p.warn',
      {},
      `${counted(members, 'member is', 'members are')} running. `,
      'Stop the group first: offsets can be reset only while it has no active members.',
    ),
];
