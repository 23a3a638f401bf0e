/* Restarts a connector of Kafka Connect, through the workers' config topic. */
import { h } from './dom.js';
import { post } from './api.js';
import { change, choice, input } from './change.js';
import { moldau, piped } from './commands.js';

const PATH = '/api/connectors/restart';

export function restartConnector(statusTopic, name, hasFailed, done) {
  const what = choice([...(hasFailed ? [['failed', 'only what has failed']] : []), ['all', 'the connector and all its tasks']]);
  const topic = input({ placeholder: 'the workers’ config.storage.topic' });

  async function preview() {
    const request = { name, statusTopic, configTopic: topic.value.trim(), onlyFailed: what.value === 'failed' };
    const { configTopic, key, value } = await post(PATH, { ...request, dry: true });
    if (!request.configTopic) topic.placeholder = configTopic;
    return {
      shows: h('p.soft', {}, 'A task continues at its last committed offsets, so it may repeat some records.'),
      shell: piped(value, moldau('produce', configTopic, '--whole', '-k', key)),
      run: () => post(PATH, request).then(() => `${name} is restarting`),
    };
  }

  change({ title: `Restart ${name}`, fields: [['Restart', what], ['Config topic', topic]], act: 'Restart', preview, done });
}
