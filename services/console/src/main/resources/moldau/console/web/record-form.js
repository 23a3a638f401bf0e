/* The form that sends one record. */
import { h } from './dom.js';
import { moldau, piped, registryOptions } from './commands.js';
import { get, post, whyNot } from './api.js';
import { form, say } from './talk.js';

/** The draft of a record that could not be sent. It fills the form when that is opened again. */
let unsent;
/** The choice that leaves the form of a key to the node. No subject of the form has this name. */
const AS_STORED = 'as stored';

/** `written` is called after the record was stored. `draft` is what was typed before, with why it was `refused`. */
export async function sendRecord(topic, written, draft = unsent ?? {}) {
  // Without the registry a record can still be sent as it is typed.
  const { subjects, isAway } = await get('/api/subjects').catch(() => ({ subjects: [], isAway: true }));
  if (document.querySelector('dialog[open]')) return;
  const schema = (part) => {
    const subject = `${topic}-${part}`;
    if (!subjects.some((each) => each.name === subject)) return null;
    return h(
      'select.btn',
      {},
      part === 'key' && h('option', { value: AS_STORED }, "as the topic's keys"),
      h('option', { value: subject, selected: draft[`${part}Schema`] === subject }, `encoded with schema ${subject}`),
      h('option', { value: '', selected: draft[`${part}Schema`] === '' }, 'plain text'),
    );
  };
  const keySchema = schema('key'),
    valueSchema = schema('value');
  const partitioner = h(
    'select.btn',
    {},
    h('option', { value: '' }, "as the topic's keys"),
    ...['java', 'librdkafka', 'sarama'].map((name) =>
      h('option', { value: name, selected: draft.partitioner === name }, name),
    ),
  );
  const field = (props) =>
    h('span.field', {}, h('input', { spellcheck: 'false', autocomplete: 'off', ...props }));
  const key = field({ placeholder: 'none', value: draft.key }),
    headers = field({ placeholder: 'source=web, trace=7', value: draft.pairs });
  const value = h('textarea.mono', { rows: 7, spellcheck: 'false' });
  value.value = draft.value ?? '';
  const keyText = () => key.firstChild.value;
  // The topic's keys may have a schema whose subject is not named after the topic.
  const keyForm = () => keySchema?.value ?? (isAway ? '' : AS_STORED);
  const namedKeySchema = () => (keyForm() === AS_STORED ? undefined : keyForm());
  const pairs = () =>
    headers.firstChild.value
      .split(',')
      .map((each) => each.trim())
      .filter(Boolean);
  const done = async () => {
    const named = pairs().map((each) => ({
      name: each.slice(0, each.indexOf('=')),
      value: each.slice(each.indexOf('=') + 1),
    }));
    const record = {
      key: keyText() || null,
      value: value.value,
      keySchema: namedKeySchema(),
      valueSchema: valueSchema?.value,
      partitioner: partitioner.value || undefined,
    };
    try {
      const sent = await post(`/api/topics/${encodeURIComponent(topic)}/records`, { ...record, headers: named });
      unsent = undefined;
      const where = `Written to partition ${sent.partition}, offset ${sent.offset}`;
      if (sent.notice) say(`${where}: ${sent.notice}`, 8000);
      else say(where);
      written();
    } catch (fault) {
      unsent = { ...record, pairs: pairs().join(', ') };
      if (fault.status === 400) sendRecord(topic, written, { ...unsent, refused: fault.message });
      else say(whyNot(fault), 8000);
    }
  };
  // The error message stays visible until the user changes the key, the value, a schema or the partitioner.
  const chosen = () => JSON.stringify([keyText(), value.value, keySchema?.value, valueSchema?.value, partitioner.value]);
  const first = chosen();
  form({
    title: `Send a record to ${topic}`,
    act: 'Send',
    done,
    shell: () => {
      const encoding = [
        ...(keyText() && keySchema && keySchema.value !== AS_STORED ? ['--key-schema', keySchema.value || 'none'] : []),
        ...(valueSchema?.value ? ['--encode'] : []),
      ];
      if (valueSchema?.value || (keyText() && namedKeySchema())) encoding.push(...registryOptions());
      const options = [...(keyText() ? ['-k', keyText()] : []), ...pairs().flatMap((each) => ['-H', each])];
      if (keyText() && partitioner.value) options.push('--partitioner', partitioner.value);
      return piped(value.value, moldau('produce', topic, '--whole', ...options, ...encoding));
    },
    fields: [
      ['Key', key],
      ...(keySchema ? [['Key as', keySchema]] : []),
      ['Value', value, () => (chosen() === first && draft.refused) || null],
      ...(valueSchema ? [['Value as', valueSchema]] : []),
      [
        'Headers',
        headers,
        () =>
          pairs().some((each) => each.indexOf('=') <= 0)
            ? 'Enter name=value pairs, separated by commas.'
            : null,
      ],
      ['Partitioner', partitioner],
    ],
  });
}
