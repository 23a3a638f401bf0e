// Reads every page while its node's disk is full, and while it is killed and stopped:
// node faults.mjs ADDRESS CHROMIUM TOPIC GROUP PORT, where PORT is asked to make that happen.
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const [address, executablePath, topic, group, port] = process.argv.slice(2)
const happen = async what => assert.equal((await fetch(`http://127.0.0.1:${port}/${what}`)).status, 204)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext({
  viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce', timezoneId: 'Asia/Kolkata'
})
context.setDefaultTimeout(60_000)
const errors = []
const pages = []
async function open (path, text) {
  const page = await context.newPage()
  page.on('pageerror', error => errors.push(`${path}: ${error}`))
  await page.goto(`${address}/${path}`)
  await page.getByText(text).first().waitFor()
  pages.push(page)
  return page
}
async function read () {
  for (const page of pages) {
    assert.doesNotMatch(await page.locator('body').innerText(), /\b(NaN|null|undefined|Infinity)\b|(^|\s)-1\b/, page.url())
  }
}

const home = await open('home', 'The broker is up')
await open('topics', topic)
const records = await open(`messages?topic=${topic}&live=1`, 'onerror')
await open(`groups?group=${group}`, 'Consumer lag in time')
const cluster = await open('cluster', 'All replicas are in sync')
const history = await open('history?range=15m', 'Busiest topics')

// The console's producer must have its id, because the metadata log may have no room for one on the full disk.
const sender = await open(`messages?topic=${topic}`, 'onerror')
await sender.getByRole('button', { name: 'Send a record' }).click()
await sender.getByLabel('Value').fill('sent in time')
await sender.locator('dialog .main-act').click()
await records.locator('#rows').getByText('sent in time').waitFor()
await pages.pop().close()

await happen('fill')
await records.getByRole('button', { name: 'Send a record' }).click()
await records.getByLabel('Value').fill('x'.repeat(20_000))
// What a page says is gone after some seconds, which a busy machine may miss.
await records.evaluate(() => {
  globalThis.said = []
  new MutationObserver(() => document.querySelectorAll('.toast').forEach(each => globalThis.said.push(each.textContent)))
    .observe(document.body, { childList: true })
})
await records.locator('dialog .main-act').click()
await home.locator('#health').getByText('the disk of node 1 is full').waitFor()
await home.locator('#look').getByText(/^0 B of 25 MB are free/).waitFor()
await cluster.getByText('100 %').waitFor()
const answer = await records.waitForFunction(() => globalThis.said[0])
assert.match(await answer.jsonValue(), /^Sending the record failed.*the disk is full/)
await read()

await happen('empty')
await home.getByText('is full').first().waitFor({ state: 'detached' })
assert.equal(await records.locator('#rows').getByText('xxxxxxxx').count(), 0, 'what was given up is written')

for (const end of ['kill', 'stop']) {
  await happen(end)
  for (const page of pages) {
    await page.getByText(/No connection. The node is not responding.*What you see is from/).waitFor()
    assert.equal(await page.locator('.live:visible').count(), 0, `${page.url()} is live without a node`)
    assert.equal(await page.locator('body.lost').count(), 1, `${page.url()} is not dimmed`)
  }
  await read()
  if (end === 'stop') break
  await happen('start')
  for (const page of pages) await page.getByText('No connection').waitFor({ state: 'detached' })
  await remembers()
}

/** The node that was killed knows when its disk was full, and nothing of the time before its first start. */
async function remembers () {
  const chart = history.getByRole('group', { name: /^Free space on the fullest disk/ })
  const tip = chart.locator('.tip')
  await history.getByRole('img', { name: /^Free space on the fullest disk: \d/ }).waitFor()
  await chart.press('Home')
  assert.match(await tip.innerText(), /Not measured/)
  await chart.press('End')
  for (let left = 80; !/free\s+0\sB/.test(await tip.innerText()); left--) {
    assert.ok(left > 0, 'the full disk is forgotten')
    await chart.press('ArrowLeft')
  }
  await chart.press('Shift+PageUp')
  await chart.press('Enter')
  const asked = new URLSearchParams(await history.evaluate(() => location.search))
  const from = Date.parse(asked.get('from'))
  assert.equal(Date.parse(asked.get('to')) - from, 110_000)
  const clock = ms => new Date(ms).toISOString().slice(11, 19)
  await history.locator('.zoomed').getByText(clock(from)).waitFor()
  await history.keyboard.press('z')
  await history.locator('.zoomed').getByText(clock(from + 5.5 * 3600e3)).waitFor()
  for (const page of pages) {
    await page.getByText('Times in local time').waitFor()
    await page.locator('#n-topics').getByText('1').waitFor()
  }
}

await browser.close()
assert.deepEqual(errors, [])
