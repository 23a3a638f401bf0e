// Opens the topics of TabsInBrowserTest in turn and at once: node tabs.mjs ADDRESS CHROMIUM TOPICS IS_TIMED
import assert from 'node:assert/strict'
import { createServer as createHttpServer } from 'node:http'
import { connect, createServer } from 'node:net'
import { chromium } from 'playwright-core'

const [nodeAddress, executablePath, topicCount, timed] = process.argv.slice(2)
const isTimed = timed === 'true'
const topics = Array.from({ length: Number(topicCount) }, (_, i) => `t${i}`)

// The browser comes through a relay, which knows the connections that hold an event stream.
const streams = new Set()
const relay = createServer({ noDelay: true }, client => {
  const node = connect({ port: new URL(nodeAddress).port, host: '127.0.0.1', noDelay: true })
  node.on('data', bytes => bytes.includes('text/event-stream') && streams.add(client))
  for (const [from, to] of [[client, node], [node, client]]) {
    from.on('error', () => {}).on('close', () => to.destroy()).pipe(to)
  }
  client.on('close', () => streams.delete(client))
})
await new Promise(resolve => relay.listen(0, '127.0.0.1', resolve))
const address = `http://127.0.0.1:${relay.address().port}`

const browser = await chromium.launch({
  executablePath,
  ignoreDefaultArgs: ['--disable-back-forward-cache'],
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' })
context.setDefaultTimeout(90_000)
const errors = []
context.on('weberror', each => errors.push(String(each.error())))
await context.addInitScript(() => {
  globalThis.shownAfterMs = new Promise(resolve => new MutationObserver((_, observer) => {
    if (!document.querySelector('#rows .tr:not(.th)')) return
    resolve(Math.round(performance.now()))
    observer.disconnect()
  }).observe(document, { childList: true, subtree: true }))
  // Playwright loses sight of a page that returns from the cache, so such a page reports through the storage.
  addEventListener('pageshow', ({ persisted }) => persisted && setInterval(() => {
    localStorage.setItem('restored', document.getElementById('rows').textContent)
  }, 100))
})

async function until (what, holds) {
  for (const deadline = Date.now() + 90_000; !await holds();) {
    assert.ok(Date.now() < deadline, `${what}, with ${streams.size} streams`)
    await new Promise(resolve => setTimeout(resolve, 50))
  }
}
const shows = (page, text) => page.locator('#rows').getByText(text).waitFor()

/** Returns the time from the start of the navigation until the page has rows. */
async function load (page, site, topic) {
  await page.goto(`${site}/messages?topic=${topic}&live=1`, { waitUntil: 'commit' })
  return page.evaluate(() => globalThis.shownAfterMs)
}

async function open (page, topic) {
  const afterMs = await load(page, address, topic)
  await shows(page, `first of ${topic}`)
  return afterMs
}

const system = await browser.newBrowserCDPSession()
const cpuByProcess = async () =>
  new Map((await system.send('SystemInfo.getProcessInfo')).processInfo.map(each => [each.id, each.cpuTime * 1000]))

/** Returns the processor time that the browser takes during `action`. */
async function cpuMsOf (action) {
  const before = await cpuByProcess()
  await action()
  return Math.round([...await cpuByProcess()].reduce((sum, [id, ms]) => sum + ms - (before.get(id) ?? 0), 0))
}

/**
 * Playwright's own work must not compete with the pages. It opens a window for each, which Chromium goes on building
 * after `newPage` has returned, and its first search in a page loads a script that is larger than the console.
 */
async function openAtOnce (site, names) {
  const pages = await Promise.all(names.map(() => context.newPage()))
  const pause = () => new Promise(resolve => setTimeout(resolve, 500))
  if (isTimed) await until('the empty windows are open', async () => await cpuMsOf(pause) <= 30)
  let times
  const cpuMs = await cpuMsOf(async () => {
    times = await Promise.all(pages.map((each, i) => load(each, site, names[i])))
  })
  for (const [i, each] of pages.entries()) await shows(each, `first of ${names[i]}`)
  return { pages, times, figures: `${times.join(' ')} (the browser's processor time: ${cpuMs})` }
}

/** What the machine and the browser take for pages that have one row, and neither scripts nor styles. */
async function control (names) {
  const server = createHttpServer((request, response) => response.setHeader('Content-Type', 'text/html')
    .end(`<!doctype html><div id="rows"><p class="tr">first of ${/topic=(\w+)/.exec(request.url)?.[1]}</p></div>`))
  await new Promise(resolve => server.listen(0, '127.0.0.1', resolve))
  const { pages, figures } = await openAtOnce(`http://127.0.0.1:${server.address().port}`, names)
  for (const each of pages) await each.close()
  server.close()
  return figures
}

const token = await (await fetch(`${nodeAddress}/api/token`)).text()
async function write (topic, value) {
  const headers = { 'Content-Type': 'application/json', 'X-Moldau-Token': token }
  const body = JSON.stringify({ value })
  const response = await fetch(`${nodeAddress}/api/topics/${topic}/records`, { method: 'POST', headers, body })
  assert.equal(response.status, 200)
}

// A value that is cut says so.
await write('long', 'x'.repeat(70_000))
const page = await context.newPage()
await page.goto(`${address}/messages?topic=long`)
await page.getByText('only the beginning of').waitFor()

// Deep JSON, a timestamp in nanoseconds, and a choice of reading that outlasts its page.
await page.goto(`${address}/messages?topic=odd`)
await page.locator('pre.json').getByText('"green-tea"').waitFor()
await page.getByText('timestamp 1767225600123456789').waitFor()
await page.getByLabel('Read as').first().selectOption({ label: 'Key: integer' })
await shows(page, '4711')
await page.goto(`${address}/messages?topic=odd&tab=settings`)
const setting = name => page.locator(`#conf [data-key="${name}"] > :nth-child(2)`).textContent()
assert.deepEqual([await setting('flush.ms'), await setting('flush.messages'), await setting('local.retention.ms')],
  ['for ever', 'no limit', 'same as retention.ms'])
assert.doesNotMatch(await page.locator('#conf').textContent(), /`|9223372036854775807/)
await page.goto(`${address}/messages?topic=odd`)
await shows(page, '4711')

await page.goto(`${address}/groups?group=billing`)
assert.match(await page.locator('.offsets .tr:not(.th)').innerText(), /^0\s+0\s+1\s+1\s/)
// The page is drawn anew so often that a slow machine never finds this button at rest.
await page.getByRole('button', { name: 'Delete…' }).dispatchEvent('click')
await page.getByRole('button', { name: 'Delete group' }).click()
await page.getByText('No consumer groups yet').waitFor()

await page.getByRole('link', { name: 'Quotas' }).click()
await page.getByRole('button', { name: 'Add quota' }).click()
await page.getByLabel('User', { exact: true }).fill('<b>ann')
await page.getByRole('textbox', { name: 'Produce' }).fill('10 MB')
await page.getByRole('button', { name: 'Add', exact: true }).click()
await page.locator('#quotas .tr', { hasText: 'user “<b>ann”' }).getByText('10 MB/s', { exact: true }).waitFor()

// One page after another. A page that is left closes its stream, and follows again when it returns from the cache.
const inTurn = []
for (const topic of isTimed ? topics : topics.slice(-1)) inTurn.push(await open(page, topic))
await until('the page follows its topic', () => streams.size === 1)
await page.goto(`${address}/recovery`)
await until('the page that was left closes its stream', () => streams.size === 0)
await write(topics.at(-1), 'while away')
const reader = await context.newPage()
await reader.goto(`${address}/icon.svg`)
await page.evaluate(() => history.back())
const restored = text => async () => (await reader.evaluate(() => localStorage.getItem('restored')))?.includes(text)
await until('the page returns from the cache', restored('while away'))
await write(topics.at(-1), 'after the return')
await until('the page follows again', restored('after the return'))
await page.close()

// Visible pages at once. They keep following when one after another is closed, the carrier of the stream among them.
const together = topics.slice(0, 10)
const { pages, figures } = await openAtOnce(address, together)
for (const topic of together) await write(topic, 'second')
for (const each of pages) await shows(each, 'second')
await until('the pages share one stream', () => streams.size === 1)
for (const each of pages.slice(0, -1)) await each.close()
await write(together.at(-1), 'third')
await shows(pages.at(-1), 'third')
assert.equal(await pages.at(-1).locator('#rows').getByText('second').count(), 1)
await pages.at(-1).close()
await until('the last page closes the stream', () => streams.size === 0)

// A page that comes over plain HTTP from another machine has no locks, and follows its topic by itself.
const alone = await context.newPage()
await alone.addInitScript(() => delete Navigator.prototype.locks)
await open(alone, topics[0])
await write(topics[0], 'without locks')
await shows(alone, 'without locks')
await alone.close()

console.log(`records were shown after these ms, in turn: ${inTurn.join(' ')}\nat once: ${figures}`)
if (isTimed) console.log(`trivial pages at once, as a control: ${await control(together)}`)
await browser.close()
relay.close()
assert.deepEqual(errors, [])
