/* Commands that a page offers to copy. Each word is quoted, and each command names this cluster, because the shell
   in which it is pasted may point to another. */
import { here } from './here.js';

/** A word for the shell, quoted only when it has to be. */
export const quote = (text) =>
  /^[\w.\/:@,=+-]+$/.test(text) ? text : `'${String(text).replaceAll("'", "'\\''")}'`;
const line = (words) => words.map(quote).join(' ');

/** moldau('topic create', name, '-p', 6). `names` is one word or a list of words, and null if there is none. */
export function moldau(verb, names, ...options) {
  const words = [names ?? []].flat();
  const all = [...options, '-b', here.bootstrap, ...here.commandOptions];
  // A name may begin with a dash, and is no option for that.
  const rest = words.some((each) => /^-./.test(each)) ? [...all, '--', ...words] : [...words, ...all];
  return line([here.command, ...verb.split(' '), ...rest]);
}

/** The options by which a command that uses schemas finds the console's registry. */
export const registryOptions = () => (here.registry ? ['--registry', here.registry] : []);

/** Gives a command exactly this text as its input. */
export const piped = (text, command) => `printf %s ${quote(text)} | ${command}`;

/** One of Kafka's scripts. */
export function script(name, ...words) {
  const connection = ['--bootstrap-server', here.bootstrap, ...here.scriptOptions];
  // A script with verbs wants the address before them.
  const all = words[0]?.startsWith('-') ? [...words, ...connection] : [...connection, ...words];
  return line([here.scripts + name, ...all]);
}

/** Null for a secured cluster, because kcat cannot read the settings of Java's clients. */
export const kcat = (...words) => (here.isSecured ? null : line(['kcat', '-b', here.bootstrap, ...words]));
