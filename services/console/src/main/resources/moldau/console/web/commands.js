/* Commands that a page offers to copy. Each word is quoted, and they reach this node the way it was started. */
import { RETRY_MS, get } from './api.js';

let here = { command: 'moldau' };
const learn = () =>
  get('/api/here').then(
    (found) => (here = found),
    () => setTimeout(learn, RETRY_MS),
  );
await learn();
const USUAL = ['127.0.0.1:9092', 'localhost:9092'];

/** A word for the shell, quoted only when it has to be. */
export const quote = (text) =>
  /^[\w.\/:@,=+-]+$/.test(text) ? text : `'${String(text).replaceAll("'", "'\\''")}'`;
const line = (words) => words.map(quote).join(' ');
const address = () => here.bootstrap ?? 'HOST:PORT';
const server = () => ['--bootstrap-server', address()];

/** moldau('topic create', name, '-p', 6); the name is null where the command takes none. */
export function moldau(verb, name, ...options) {
  const to = USUAL.includes(here.bootstrap) ? [] : ['-b', address()];
  if (name === null) return line([here.command, ...verb.split(' '), ...options, ...to]);
  // A name may begin with a dash, and is no option for that.
  const rest = name.startsWith('-') ? [...options, ...to, '--', name] : [name, ...options, ...to];
  return line([here.command, ...verb.split(' '), ...rest]);
}

/** One of Kafka's scripts, which lie in bin/ beside the command. */
export const script = (name, ...words) =>
  line([
    here.command.includes('/') ? here.command.replace(/[^/]*$/, `bin/${name}`) : name,
    // A script with verbs wants the address before them.
    ...(words[0]?.startsWith('-') ? [...words, ...server()] : [...server(), ...words]),
  ]);

export const kcat = (...words) => line(['kcat', '-b', address(), ...words]);
