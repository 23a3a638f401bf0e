// Pages, exports and follows a topic whose offsets fit into no URL: node many-partitions.mjs ADDRESS CHROMIUM TOPIC
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { chromium } from 'playwright-core'

const [address, executablePath, topic] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext({ viewport: { width: 1440, height: 900 } })
context.setDefaultTimeout(90_000)
// The cookies of single sign-on leave as little of a request's head to the URL.
await context.addCookies(['a', 'b'].map(name => ({ name, value: 'x'.repeat(4000), url: address })))
const page = await context.newPage()
page.on('pageerror', error => assert.fail(error))
page.on('response', it => assert.ok(![414, 431].includes(it.status()), `${it.status()} for ${it.url().slice(0, 99)}`))
const shown = async () => Number((await page.locator('#found').textContent()).match(/^(\d+) shown$/)[1])

await page.goto(`${address}/messages?topic=${topic}`)
await page.getByText('Export CSV').waitFor()
const first = await shown()
await page.getByText('Older records').click()
await page.getByText(`${first} shown`).waitFor({ state: 'detached' })
const listed = await shown()
assert.ok(listed > first)

const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Export CSV').click()])
assert.equal(download.suggestedFilename(), `${topic}.csv`)
assert.equal(readFileSync(await download.path(), 'utf8').match(/order \d+/g).length, listed)

await page.evaluate(async (path) => {
  const headers = { 'Content-Type': 'application/json', 'X-Moldau-Token': await (await fetch('/api/token')).text() }
  await fetch(path, { method: 'POST', headers, body: '{"value":"new"}' })
}, `/api/topics/${topic}/records`)
await page.getByText('1 newer').waitFor()

// With single sign-on, each feed has a stream of its own.
await context.route('**/api/stream', route =>
  route.fulfill({ contentType: 'text/event-stream', body: 'event: apart\ndata: null\n\n' }))
await Promise.all([
  page.waitForResponse(it => it.ok() && it.url().startsWith(`${address}/api/topics/${topic}/news`)),
  page.reload()
])
await browser.close()
