// Reads what the console says, also while its node hangs: node truth.mjs ADDRESS CHROMIUM TOPIC GROUP BROKER PID
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const [address, executablePath, topic, group, broker, pid] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext({ viewport: { width: 1440, height: 900 } })
context.setDefaultTimeout(60_000)
const errors = []
async function open (path) {
  const page = await context.newPage()
  page.on('pageerror', error => errors.push(`${path}: ${error}`))
  await page.goto(`${address}/${path}`)
  return page
}

const hostile = await open('messages?topic=x%3Becho%20hello')
await hostile.getByText('All topics').waitFor()
assert.equal(await hostile.locator('.cmd').count(), 0, 'no command makes a topic that cannot be')
await hostile.close()

const records = await open(`messages?topic=${topic}&live=1&send=1`)
await records.getByLabel('Value').fill("it's\ntwo")
await records.getByLabel('Headers').fill('a=b c')
assert.match(await records.locator('dialog .cmd code').textContent(),
  new RegExp(`^printf %s 'it'\\\\''s\ntwo' \\| \\S*moldau produce ${topic} --whole -H 'a=b c' -b ${broker}$`))
await records.keyboard.press('Escape')

const groups = await open(`groups?group=${group}`)
await groups.getByRole('button', { name: 'Reset offsets' }).click()
await groups.getByText('read a second time').waitFor()
assert.doesNotMatch(await groups.locator('dialog').innerText(), /\b(false|null|undefined)\b/)

const topics = await open('topics')
await topics.getByText(topic, { exact: true }).first().waitFor()
await topics.keyboard.press('j')
await topics.keyboard.press('Enter')
await topics.waitForURL(/messages/)
await topics.goBack()

const cluster = await open('home')
await cluster.getByText('The broker is up').waitFor()
await cluster.keyboard.press('Control+k')
await cluster.getByRole('combobox').fill('log.retention.hours')
await cluster.getByRole('option').first().click()
await cluster.locator('#conf').getByText('log.retention.hours', { exact: true }).waitFor()

const history = await open('history')
await history.getByText('Busiest topics').waitFor()

const pages = [records, groups, topics, cluster, history]
process.kill(Number(pid), 'SIGSTOP')
try {
  for (const page of pages) await page.getByText(/No connection.*What you see is from/).waitFor()
  assert.equal(await records.locator('#live').isVisible(), false, 'nothing is live without a node')
} finally {
  process.kill(Number(pid), 'SIGCONT')
}
for (const page of pages) await page.getByText('No connection').waitFor({ state: 'detached' })

const half = route => route.fulfill({ status: 200, contentType: 'application/json', body: '{"topics":[' })
await topics.route('**/api/topics', half)
await topics.getByText(/No connection.*What you see is from/).waitFor()
await topics.unroute('**/api/topics', half)
await topics.getByText('No connection').waitFor({ state: 'detached' })

await browser.close()
assert.deepEqual(errors, [])
