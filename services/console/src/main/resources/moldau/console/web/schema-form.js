/* Registers a schema, after it has shown whether the schema is compatible and what it changes. */
import { h } from './dom.js';
import { post } from './api.js';
import { change, choice, input } from './change.js';
import { moldau, piped, registryOptions } from './commands.js';
import { FORMATS, LEVELS, compared, laidOut } from './schema-text.js';

const TYPES = ['AVRO', 'JSON', 'PROTOBUF'];

const spelled = ({ name, subject, version }) => `${name}=${subject}@${version}`;

/** The options that tell `moldau schema` what a schema's text does not. */
export const schemaOptions = ({ schemaType = 'AVRO', references = [] }) => [
  ...['--type', schemaType.toLowerCase()],
  ...references.flatMap((each) => ['--ref', spelled(each)]),
  ...registryOptions(),
];

function readReference(text) {
  const [, name, subject, version] = /^([^=]+)=(.+)@(\d{1,9})$/.exec(text.trim()) ?? [];
  if (!name) throw new Error('Enter references as name=subject@version, separated by commas.');
  return { name, subject, version: Number(version) };
}

function verdict({ level, conflicts, versions }) {
  const rule = h('span.soft', {}, ` ${level}: ${LEVELS[level] ?? ''}`);
  if (conflicts.length) {
    const reasons = conflicts.map((each) => h('p', {}, each));
    return h('div.loss', {}, h('p', {}, h('b', {}, 'Not compatible.'), rule), reasons);
  }
  if (!versions) return h('p', {}, h('b', {}, 'This is the first version of a new subject.'));
  return h('p', {}, level === 'NONE' ? h('b.warn', {}, 'Not checked.') : h('b.good', {}, 'Compatible.'), rule);
}

function changedLines(before, after) {
  const lines = compared(before, after)?.filter(([tag]) => tag !== 'span') ?? [];
  return lines.length > 0 && h('pre.json.lines.preview', { tabindex: 0 }, lines.map(([tag, line]) => h(tag, {}, line)));
}

/** `model` is the version that the form starts from, or null for a new subject. `done` is given the subject. */
export function registerSchema(subject, model, done) {
  const name = input({ value: subject, placeholder: 'orders-value' });
  const type = choice(TYPES.map((each) => [each, FORMATS[each]]), model?.schemaType ?? 'AVRO');
  const uses = input({ value: model?.references?.map(spelled).join(', '), placeholder: 'none, or name=subject@version' });
  const text = h('textarea.mono', { rows: 10, spellcheck: 'false' });
  const before = model ? laidOut(model.schema, type.value) : '';
  text.value = before;
  const chosenSubject = () => subject ?? name.value.trim();

  async function preview() {
    if (!chosenSubject() || !text.value.trim()) return {};
    const references = uses.value.trim() ? uses.value.split(',').map(readReference) : [];
    const request = { name: chosenSubject(), schemaType: type.value, schema: text.value, references };
    const answer = await post('/api/subject', { ...request, dry: true });
    if (answer.sameAs) return { shows: h('p.faint', {}, `This is version ${answer.sameAs}. Edit it to make a new one.`) };
    const shows = [verdict(answer), model && changedLines(before, laidOut(request.schema, request.schemaType))];
    if (answer.conflicts.length) return { shows };
    return {
      shows,
      shell: piped(request.schema, moldau('schema add', [request.name, '-'], ...schemaOptions(request))),
      run: () => post('/api/subject', request).then(({ version, id }) => `Registered as version ${version}, id ${id}`),
    };
  }

  change({
    title: model ? `A new version of ${subject}` : 'Add a subject',
    fields: [...(model ? [] : [['Subject', name], ['Format', type]]), ['Schema', text], ['References', uses]],
    act: 'Register',
    isWide: true,
    preview,
    done: () => done(chosenSubject()),
  });
}
