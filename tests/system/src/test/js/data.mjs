// Charts, searches and exports a topic: node data.mjs ADDRESS CHROMIUM TOPIC PORT_THAT_COMMITS
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { chromium } from 'playwright-core'

const [address, executablePath, topic, commitPort] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext({ viewport: { width: 1440, height: 900 } })
context.setDefaultTimeout(60_000)
const errors = []
async function open (query) {
  const page = await context.newPage()
  page.on('pageerror', error => errors.push(`${query}: ${error}`))
  await page.goto(`${address}/messages?topic=${topic}${query}`)
  return page
}
const legend = (page, text) => page.waitForFunction(
  wanted => [...document.querySelectorAll('.chart-legend > span')].map(each => each.textContent).join('|') === wanted, text)

const records = await open('')
// The console limits the time of a search and of reading outcomes, and a busy node may then return only a part.
const rows = records.locator('#rows .tr:not(.th)')
await rows.first().waitFor()
for (let tries = 0; tries < 5 && await rows.count() < 5; tries++) {
  await records.reload()
  await rows.first().waitFor()
}
await rows.getByText('in a transaction').first().waitFor({ state: 'detached' })
const mark = (text) => records.locator('#rows .tr', { hasText: text }).locator('.tag')
assert.equal(await mark('XX').textContent(), 'aborted')
assert.equal(await mark('CZ').textContent(), 'open')
assert.equal(await records.locator('#rows .tag').count(), 2)

await records.locator('#where').fill('contry = "DE"')
await records.keyboard.press('Enter')
await records.getByText('none of the records that were read has “contry”').waitFor()
await records.locator('#where').fill('country in (1)')
await records.keyboard.press('Enter')
await records.getByText('is not understood').waitFor()
await records.locator('#where').fill('total > 0')
await records.keyboard.press('Enter')
await records.getByText('4 found').waitFor()
const [download] = await Promise.all([
  records.waitForEvent('download'),
  records.getByText('Export CSV').click()
])
assert.equal(download.suggestedFilename(), `${topic}.csv`)
assert.equal(readFileSync(await download.path(), 'utf8').replace(/^20[^,]*/gm, 'TIME'),
  '\ufeff_timestamp,_partition,_offset,_key,country,total\r\nTIME,0,0,,DE,120.5\r\nTIME,0,4,,DE,30\r\n')

const nested = await records.evaluate(async () => {
  const { line } = await import(new URL('record.js', document.querySelector('script[type=module][src]').src))
  const parts = line({ key: null, value: '{"id":1,"after":{"mag":4.10,"at":[1,2]},"items":[{"n":3}]}' })
  return parts.map(each => each.textContent ?? each).join('')
})
assert.equal(nested, 'id 1  after.mag 4.10  .at [1,2]  items.0.n 3  ')

const chart = await open('&tab=chart')
await legend(chart, 'All records3')
await chart.getByLabel('Measure').selectOption('sum')
await chart.getByText('Name the field').waitFor()
await chart.getByLabel('Field').fill('total')
await chart.getByLabel('by', { exact: true }).fill('country')
await chart.keyboard.press('Tab')
await legend(chart, 'DE150.5|<b>=FR-7')
await chart.reload()
await legend(chart, 'DE150.5|<b>=FR-7')

await fetch(`http://127.0.0.1:${commitPort}/`)
await legend(chart, 'DE150.5|CZ50|<b>=FR-7')
await records.locator('#rows .tag.warn').waitFor({ state: 'detached' })
if (process.env.SCREENSHOTS) {
  await chart.screenshot({ path: `${process.env.SCREENSHOTS}/chart.png` })
  await records.screenshot({ path: `${process.env.SCREENSHOTS}/records.png` })
}

assert.deepEqual(errors, [])
await browser.close()
