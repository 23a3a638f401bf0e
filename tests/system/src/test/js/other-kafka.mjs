// Finds a bad record through `moldau console`, skips it and sends it again:
// node other-kafka.mjs LINK CHROMIUM READ_ONLY_LINK TERMINAL CONNECTION_OPTIONS RECORDS PARTITION OFFSET
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const [link, executablePath, readOnlyLink, terminal, connection, records, partition, offset] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const page = await browser.newPage({ viewport: { width: 1360, height: 800 }, permissions: ['clipboard-read', 'clipboard-write'] })
page.setDefaultTimeout(60_000)
const wrong = []
page.on('pageerror', error => wrong.push(String(error)))
const picture = name => process.env.SCREENSHOTS && page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png` })
const see = text => page.getByText(text).filter({ visible: true }).first().waitFor()
const button = name => page.getByRole('button', { name, exact: true }).first()
const grouped = number => Number(number).toLocaleString('en')
const isSearch = url => url.pathname.endsWith('/search')

async function open (path, text) {
  await page.goto(new URL(path, page.url()).href)
  await see(text)
}

async function enter (field, text) {
  await page.locator(field).fill(text)
  await page.keyboard.press('Enter')
}

async function ask (path, body) {
  const response = await fetch(`${terminal}/${path}`, { method: 'POST', body })
  const text = await response.text()
  assert.ok(response.ok, text)
  return text
}

async function copied (name, toast) {
  await button(name).click()
  await see(toast)
  return page.evaluate(() => navigator.clipboard.readText())
}

async function looksAround () {
  await page.goto(new URL('/topics', link).href)
  await see('Open the link that moldau console printed')
  await page.goto(link)
  const pages = {
    home: 'The broker is up',
    topics: grouped(records),
    groups: 'No consumer groups yet',
    registry: 'No schema registry',
    cluster: 'No transaction has been open',
    access: 'SCRAM-SHA-512',
    quotas: 'No quotas',
    connectors: 'No status topic'
  }
  for (const [path, text] of Object.entries(pages)) {
    await open(path, text)
    await picture(`page-${path}`)
    assert.doesNotMatch(await page.locator('body').innerText(), /Recovery|History|Balancer|Could not load|sesame|<i>/)
  }
  await open('messages?topic=misspelled', 'was never created')
}

/** A tenth of the orders match, so the search needs several requests however fast the machine is. */
async function stopsASearch () {
  await open('messages?topic=orders', 'Older records')
  let release
  const held = new Promise(resolve => { release = resolve })
  await page.route(isSearch, route => held.then(() => route.continue()))
  await enter('#where', 'payment.total >= 450')
  await page.getByRole('progressbar').waitFor()
  await button('Stop').click()
  const count = await page.locator('#found').textContent()
  await Promise.all([page.waitForResponse(each => isSearch(new URL(each.url()))), release()])
  await picture('1-stopped')
  assert.equal(await page.locator('#found').textContent(), count)
  await button('Search further back').click()
  await see(/^1,\d\d\d found/)
  await button('Search further back').waitFor()
}

async function finds () {
  await enter('#where', 'payment.total < 0')
  await see(/^[01] found/)
  await picture('2-searching')
  await page.getByText(`of ${grouped(records)} read`, { exact: true }).waitFor({ timeout: 180_000 })
  await see(/^1 found/)
  await see(`partition ${partition}, offset ${grouped(offset)}`)
  await picture('3-found')
  assert.equal(await ask('run', await copied('moldau', 'Command copied')), '{"id":4711,"payment":{"total":-1}}\n')
  assert.equal(await ask('topics'), '[orders]', 'looking creates nothing, and commits no offset')
  const toRecord = await copied('Link', 'Link copied')
  await enter('#offset', '1,000')
  await see('Choose the partition')
  await page.locator('#part').selectOption('2')
  await see('partition 2, offset 1,000')
  await button('Newer records').click()
  await see('partition 2, offset 1,100')
  await enter('#offset', records)
  await see(`There is no record at offset ${grouped(records)}`)
  assert.ok(await page.locator('#drawer').isHidden(), 'no other record stands in for it')
  await open(toRecord, `partition ${partition}, offset ${grouped(offset)}`)
  await picture('4-link')
}

async function skips () {
  await ask('run', `moldau group reset billing -t orders --to 2000 ${connection}`)
  await ask('run', `moldau group reset billing -p ${partition} --to ${offset} ${connection}`)
  await open('groups?group=billing', 'Partitions of')
  await picture('5-group')
  await button(`Reset partition ${partition} of orders`).click()
  await page.locator('dialog').getByRole('textbox').fill(String(Number(offset) + 1))
  await see('1 record will never be read')
  await picture('6-reset')
  await button('Cancel').click()
  await page.getByRole('link', { name: grouped(offset), exact: true }).click()
  await button('Skip…').click()
  await page.getByLabel('Group', { exact: true }).selectOption('billing')
  await see('Only this record is skipped')
  await picture('7-skip')
  await button('Skip').click()
  await page.locator('dialog').waitFor({ state: 'detached' })
}

async function sendsAgain () {
  await button('Send again…').click()
  await see('1 record will be sent to orders')
  await picture('8-send-again')
  await button('Send 1 record').click()
  await page.locator('dialog').waitFor({ state: 'detached' })
  await open('messages?topic=orders', '__replay.source')
  await picture('9-sent')
  assert.equal(await ask('run', `moldau consume orders -p ${partition} -o -1 --exit -f '%k %v' ${connection}`),
    'order-4711 {"id":4711,"payment":{"total":-1}}')
}

async function onlyReads () {
  await page.goto(readOnlyLink)
  await open(`messages?topic=orders&partition=${partition}&offset=${offset}`, 'Same key')
  await see('Read-only')
  await picture('read-only')
  assert.doesNotMatch(await page.locator('body').innerText(), /Send|Skip…/)
  await page.setViewportSize({ width: 360, height: 740 })
  await button('Close').click()
  await picture('phone')
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth + 1))
}

for (const step of [looksAround, stopsASearch, finds, skips, sendsAgain, onlyReads]) {
  await step().catch(async fault => {
    await picture(`failed-${step.name}`)
    wrong.push(fault.stack)
  })
}
await browser.close()
assert.ok(!wrong.length, wrong.join('\n'))
