/* The settings of a topic, a group or a broker: what each is, where that comes from, and the way to change it. */
import { h, put } from './dom.js';
import { RETRY_MS, get, mayPass } from './api.js';
import { params, remember } from './address.js';
import { moldau, script } from './commands.js';
import { redraw } from './rows.js';
import { described, editSetting, valueOf, withoutTags } from './setting-form.js';

const FROM = {
  topic: ['this topic', 'span.tag.acc'],
  group: ['this group', 'span.tag.acc'],
  broker: ['one broker', 'span.tag.warn'],
  brokers: ['all brokers', 'span.tag.acc'],
  file: ['set at startup', 'span.tag'],
  default: ['default', 'span.faint'],
};
/** The broker that is asked may hear of a change a little after the one that made it. */
const HEARSAY_MS = [0, 1000, 3000, 10_000];

const kafkaConfigs = (type, name) => (key, value) =>
  script(
    'kafka-configs.sh',
    ...[
      '--alter',
      '--entity-type',
      type,
      ...(name ? ['--entity-name', name] : ['--entity-default']),
    ],
    ...(value === null
      ? ['--delete-config', key]
      : ['--add-config', `${key}=${/,|^\[/.test(value) ? `[${value}]` : value}`]),
  );

/** `told` is given each description of the topic. */
export function ofTopic(topic, told) {
  const path = `/api/topics/${encodeURIComponent(topic)}`;
  const shell = (key, value) =>
    moldau(
      'topic alter',
      topic,
      ...(value === null ? ['--unset', key] : ['-c', `${key}=${value}`]),
    );
  return {
    told,
    path: () => path,
    scopes: () => [{ from: 'topic', path: `${path}/settings`, shell }],
  };
}

export function ofGroup(group) {
  const path = `/api/groups/${encodeURIComponent(group)}/settings`;
  return {
    path: () => path,
    scopes: () => [{ from: 'group', path, shell: kafkaConfigs('groups', group) }],
  };
}

export function ofBrokers() {
  const path = '/api/settings';
  return {
    isLong: true,
    path: () =>
      path + (params.get('broker') ? `?broker=${encodeURIComponent(params.get('broker'))}` : ''),
    scopes: ({ broker }) => [
      { from: 'brokers', text: 'all brokers', path, shell: kafkaConfigs('brokers') },
      {
        from: 'broker',
        text: `broker ${broker} only`,
        path,
        body: { broker },
        shell: kafkaConfigs('brokers', broker),
      },
    ],
  };
}

/** Fills `box`. Of a long list only what was changed is shown at first. Returns a function that asks again. */
export function settingList(box, { path, scopes, isLong, told }, ...tools) {
  const filter = h('input', {
    id: 'q',
    'data-filter': true,
    type: 'search',
    placeholder: 'Filter',
    autocomplete: 'off',
    spellcheck: 'false',
    value: params.get('q'),
    oninput: () => (remember({ q: filter.value }), draw()),
  });
  const which = h('div.seg', { role: 'group', 'aria-label': 'Which settings', hidden: !isLong }),
    rows = h('div.tbl', { id: 'conf' });
  let found,
    asked = 0;

  const changed = () => HEARSAY_MS.forEach((ms) => setTimeout(load, ms));
  const row = (each) =>
    h(
      'button.tr.is-link',
      {
        'data-row': true,
        'data-key': each.name,
        onclick: () => editSetting(each, scopes(found), changed),
      },
      h('span.mono.cut', { title: each.name }, each.name),
      h(`span.cut${each.value ? '' : '.faint'}`, { title: each.value }, valueOf(each, each.value)),
      h('span.wide', {}, h(FROM[each.from][1], {}, FROM[each.from][0])),
      h('span.soft.cut.wide.roomy', { title: withoutTags(each.what).replaceAll('`', '') }, described(each)),
    );

  function draw() {
    if (!found) return;
    const word = filter.value.trim().toLowerCase(),
      isAll = !isLong || params.get('only') === 'all';
    const order = (each) =>
      `${each.name === word ? 0 : ['topic', 'group'].includes(each.from) ? 1 : 2}${each.name}`;
    const some = found.settings
      .filter((each) => isAll || word || each.from !== 'default')
      .filter((each) => `${each.name} ${each.what}`.toLowerCase().includes(word))
      .sort((a, b) => (order(a) < order(b) ? -1 : 1));
    const show = (only, text) =>
      h(
        'button',
        {
          'data-key': `only ${only}`,
          'aria-pressed': String(!!only === isAll),
          onclick: () => (remember({ only }), draw()),
        },
        text,
      );
    redraw(which, show('', 'Changed'), show('all', `All ${found.settings.length}`));
    const none = !found.settings.length
      ? 'You are not authorized to see these settings.'
      : word
        ? `No setting matches “${filter.value}”.`
        : 'All settings have their default values.';
    redraw(
      rows,
      h(
        'div.tr.th',
        {},
        h('span', {}, 'Name'),
        h('span', {}, 'Value'),
        h('span.wide', {}, 'Source'),
        h('span.wide.roomy', {}, 'Description'),
      ),
      some.length ? some.map(row) : h('p.pad.faint', {}, none),
    );
  }

  async function load() {
    const mine = ++asked;
    try {
      const answer = await get(path());
      if (mine !== asked) return;
      found = answer;
      told?.(found);
      draw();
    } catch (fault) {
      if (mine !== asked) return;
      found = null;
      put(rows, h('p.pad.bad', { role: 'alert' }, `Could not load the settings: ${fault.message}`));
      if (mayPass(fault)) setTimeout(() => mine === asked && load(), RETRY_MS);
    }
  }
  const label = h(
    'label.field.find-in',
    {},
    h('span.sr', {}, 'Filter settings'),
    filter,
    h('kbd.wide', {}, '/'),
  );
  box.append(
    h('div.bar.set-bar', {}, isLong && h('h2', {}, 'Settings'), label, which, tools),
    rows,
  );
  // Settings may have been changed elsewhere meanwhile, and the form warns by the values that it was given.
  document.addEventListener('visibilitychange', () => document.hidden || load());
  load();
  return load;
}
