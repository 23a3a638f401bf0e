/* Only in the demo: kill a node, and watch whether every page view that was sent is counted. */
import { $, h, put } from './dom.js';
import { whole } from './analytics-words.js';

let drawnNodes, stream;

async function killOrStart(node) {
  try {
    const token = await (await fetch('api/token')).text();
    const response = await fetch(`api/analytics/nodes/${node.id}/${node.up ? 'kill' : 'start'}`,
      { method: 'POST', headers: { 'X-Moldau-Token': token, 'Content-Type': 'application/json' }, body: '{}' });
    if (!response.ok) throw new Error((await response.json()).error);
  } catch (failure) {
    put($('invitation'), `That did not work: ${failure.message}.`);
  }
}

function drawNodes(nodes) {
  if (JSON.stringify(nodes) === drawnNodes) return;
  drawnNodes = JSON.stringify(nodes);
  put($('invitation'), nodes.length ? 'Kill a node, and the counting continues.'
    : 'To try a crash, run “moldau cluster up” and start the demo again.');
  put($('nodes'), nodes.map((node) => h(`button.button${node.up ? '' : '.down'}`,
    { onclick: () => killOrStart(node) }, `${node.up ? 'Kill' : 'Start'} node ${node.id}`)));
}

/** The sender reports `sent`, and the store `counted`. `due` is what had been sent 15 seconds ago. */
function drawLedger({ sent, counted, due }) {
  const late = Math.max(0, due - counted);
  const extra = Math.max(0, counted - sent);
  put($('claim'), late ? 'Counting is behind'
    : extra ? 'More was counted than this demo sent' : 'Every event is counted exactly once');
  const inFlight = Math.max(0, sent - counted - late);
  const figures = [['Sent', sent], ['Counted', counted], ['In flight', inFlight], ['Missing', late]];
  put($('ledger'), figures.map(([name, n]) => h('div', {}, h('dt', {}, name), h('dd', {}, whole(n)))));
}

/**
 * Opens the event stream, or closes it while the page is hidden, because a browser allows only six connections per
 * host.
 */
function follow() {
  stream?.close();
  if (document.hidden) return;
  stream = new EventSource('api/analytics/news');
  stream.addEventListener('site', draw);
}

function draw(event) {
  const news = JSON.parse(event.data);
  $('demo').hidden = false;
  drawNodes(news.nodes);
  drawLedger(news);
}

$('console').hidden = false;
document.addEventListener('visibilitychange', follow);
follow();
