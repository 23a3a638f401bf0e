// Changes settings, partitions, replicas, users and rules, and ends a transaction, with keys alone:
// node changes.mjs ADDRESS CHROMIUM [FOLDER FOR PICTURES]
import { deepStrictEqual } from 'node:assert'
import { chromium } from 'playwright-core'

const [address, executablePath, pictures] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const page = await browser.newPage({ viewport: { width: 1180, height: 720 } })
page.setDefaultTimeout(60_000)
const wrong = []
page.on('pageerror', error => wrong.push(String(error)))
const picture = name => pictures && page.screenshot({ path: `${pictures}/${name}.png` })
const see = text => page.getByText(text).first().waitFor()
const type = text => page.keyboard.type(text)
const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key) }
const closed = () => page.locator('dialog').waitFor({ state: 'detached' })
const open = async (path, text) => {
  await page.goto(`${address}/${path}`)
  await see(text)
}
/** Tabs to a button and presses it. */
async function push (text, key = 'Tab') {
  await page.locator('button:enabled', { hasText: text }).first().waitFor()
  for (let i = 0; i < 60; i++) {
    if (await page.locator('button:focus', { hasText: text }).count()) return press('Enter')
    await press(key)
  }
  throw new Error(`${key} does not lead to ${text}`)
}
/** Enter in a field leads to Cancel when something is at stake. */
async function agree () {
  await press('Enter')
  await page.locator('button:focus', { hasText: 'Cancel' }).waitFor()
  await press('Tab', 'Enter')
  await closed()
}

try {
  await open('messages?topic=orders&tab=settings', '30 days')
  await picture('settings')
  deepStrictEqual(await page.evaluate(async () => {
    const { exact, readable } = await import('./units.js')
    const of = name => ({ name, kind: 'whole' })
    return [
      exact(of('retention.ms'), '1.5 h'), exact(of('retention.ms'), 'forever'), exact(of('segment.bytes'), '1 GiB'),
      exact(of('log.roll.hours'), '2 days'), exact(of('max.message.bytes'), '1,048,588 bytes'),
      readable(of('retention.bytes'), '500000000'), readable(of('flush.ms'), '9223372036854775807')
    ]
  }), ['5400000', '-1', '1073741824', '48', '1048588', '500 MB', 'for ever'])
  await press('/')
  await type('retention.ms')
  await press('ArrowDown', 'Enter')
  await type('3 dys')
  await see('Enter a value such as')
  await press('Backspace', 'Backspace')
  await type('ays')
  await see('Deletes up to 7 of 10 records')
  await see('billing has not read 5 of them')
  await picture('retention')
  await agree()
  await page.locator('button:focus', { hasText: '3 days' }).waitFor()

  await open('group-settings?group=billing&q=consumer.session.timeout.ms', '45 seconds')
  await press('j', 'Enter')
  await type('50 s')
  await press('Enter')
  await closed()

  await open('messages?topic=orders&tab=partitions', 'Choose a partition')
  await push('Add partitions')
  await type('3')
  await see('Add 2 partitions')
  await picture('partitions')
  await agree()
  await page.locator('#tabs', { hasText: 'Partitions3' }).waitFor()

  await open('cluster', '<i>checkout</i>')
  await picture('cluster')
  await push('Abort…', 'j')
  await see('never be read as committed')
  await picture('abort')
  await press('Tab', 'Enter')
  await closed()
  // Once the transaction's row is gone, the way may lead over settings that have this word in their names.
  await push(/^Balance…$/, 'Shift+Tab')
  await press('ArrowDown')
  await see('--replicas 2')
  await picture('balance')
  await press('Enter')
  await closed()
  // Every partition with records waits behind the test's throttle, and which internal ones have records varies.
  await page.waitForFunction(() => {
    const text = document.body.textContent
    const listed = text.split('raise the replication factor').length - 1
    const remaining = Number(document.body.innerText.match(/(\d+) partitions? remaining/)?.[1])
    return remaining === listed && text.includes('orders-0') && !/orders-[12]/.test(text)
  })
  await picture('moving')
  await push('Cancel all')
  await see('the data that was already copied is deleted')
  await press('Tab', 'Enter')
  await closed()
  await press('/')
  await type('message.max.bytes')
  await page.locator('[data-key="message.max.bytes"]').waitFor()
  await press('ArrowDown', 'Enter')
  await type('2 MiB')
  await see('message.max.bytes=2097152')
  await picture('brokers')
  await press('Enter')
  await closed()

  // The second key counts only soon after the first, so the page's clock stands still for them.
  await page.evaluate(() => { const now = Date.now(); Date.now = () => now })
  await press('g', 'a')
  await see('No users and no ACLs')
  await push('Add user')
  await type('<b>ann</b>')
  await see('Copy the password now')
  await picture('user')
  await push(/^Add$/)
  await closed()
  await push('Add ACL…')
  await press('Tab', 'Tab')
  await type('sales*')
  await press('Tab', 'Tab', 'Space')
  await see('<b>ann</b> may read, write topics that begin with sales.')
  await picture('rule')
  await press('Enter')
  await closed()
  await see('may read, write')
  await picture('access')
  await push(/^Add ACL$/)
  await type('Group:billing')
  await press('Tab', 'Tab')
  await type('invoices')
  await see('Members of billing may read topic invoices.')
  await press('Enter')
  await closed()
  await see('a group at the identity provider')
  await page.setViewportSize({ width: 360, height: 720 })
  await push('may read, write', 'j')
  await press('Tab', 'Space')
  await see('<b>ann</b> may read topics')
  await picture('narrow')
  deepStrictEqual(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth + 1), true)
  await agree()
} catch (fault) {
  await picture('failed')
  wrong.push(fault.stack, await page.locator('body').innerText())
}
await browser.close()
deepStrictEqual(wrong, [])
