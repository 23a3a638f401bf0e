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
await groups.getByRole('button', { name: 'By records' }).click()
await groups.getByRole('textbox', { name: 'Records' }).fill('0')
await groups.getByText('Nothing changes').waitFor()
for (const key of ['Backspace', '-', '1']) await groups.keyboard.press(key)
await groups.getByText('1 record will be read a second time').waitFor()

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

/** Answers in the node's place until what it gives is called. Taking a route away would race with its requests. */
async function standIn (page, url, answer) {
  let isOn = true
  await page.route(url, route => isOn ? route.fulfill({ contentType: 'application/json', ...answer }) : route.fallback())
  return () => { isOn = false }
}

for (const body of ['{"topics":[', '']) {
  const end = await standIn(topics, '**/api/topics', { status: 200, body })
  await topics.getByText(/No connection.*What you see is from/).waitFor()
  end()
  await topics.getByText('No connection').waitFor({ state: 'detached' })
}

await groups.keyboard.press('Escape')
await groups.getByText('Partitions of').waitFor()
const endRefusal = await standIn(groups, `**/api/groups/${group}`, { status: 503, body: '{"error":"it is busy"}' })
await groups.getByText('members are not shown: it is busy').waitFor()
assert.equal(await groups.getByText('Partitions of').count(), 0, 'what is not known any more is not shown')
endRefusal()

// A page that has heard nothing takes keys all the same, and does not say that there is nothing.
await history.route('**/api/**', route => route.abort())
await history.reload()
await history.getByText('No connection').waitFor()
for (const key of ['End', 'Enter', 'Control+k']) await history.locator('.chart').first().press(key)
await history.keyboard.type(topic)
await history.getByText('some lists could not be loaded').waitFor()

await browser.close()
assert.deepEqual(errors, [])
