/* How this console was started. The classes `changes`, `of-node` and `of-moldau` mark what it may have to leave out. */
import { RETRY_MS, get } from './api.js';
import { root } from './dom.js';

export const here = { command: 'moldau', scripts: '', bootstrap: 'HOST:PORT', commandOptions: [], scriptOptions: [] };

async function learn() {
  try {
    Object.assign(here, await get('/api/here'));
  } catch {
    setTimeout(learn, RETRY_MS);
  }
  root.classList.toggle('read-only', !!here.isReadOnly);
  root.classList.toggle('standalone', !!here.isStandalone);
  root.classList.toggle('other-kafka', !!here.isOtherKafka);
}
await learn();
