// Looks at a failed sink and a source whose worker has stopped: node connectors.mjs ADDRESS CHROMIUM PASSWORD
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const [address, executablePath, password] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ignoreHTTPSErrors: true })
context.setDefaultTimeout(60_000)
const errors = []
const page = await context.newPage()
page.on('pageerror', error => errors.push(`${error}`))
await page.goto(`${address}/home`)
await page.locator('#user').fill('admin')
await page.locator('#password').fill(password)
await page.keyboard.press('Enter')
await page.locator('nav a', { hasText: 'Connectors' }).click()

const connector = (name) => page.locator('.connector', { has: page.locator('b', { hasText: name }) })
await connector('customers').locator('.task', { hasText: 'unassigned' }).waitFor()
await connector('customers').getByRole('link', { name: 'shop.public.customers' }).waitFor()
await connector('orders').getByRole('link', { name: /^lag 2 records/ }).waitFor()
await connector('orders').locator('.task', { hasText: /failed.*is down/ }).waitFor()
await page.waitForFunction(
  () => [...document.querySelectorAll('.connector b')].map(each => each.textContent).join() === 'orders,customers')

// On a busy machine, the page may replace the list by a notice between two keys.
const trace = connector('orders').locator('pre')
for (let tries = 0; !await trace.isVisible(); tries++) {
  assert.ok(tries < 10, 'the keyboard does not unfold the stack trace')
  await connector('orders').getByRole('link', { name: /^lag/ }).press('j')
  await page.keyboard.press('Enter')
}
assert.match(await connector('orders').locator('summary').textContent(), /Unexpected character \('<'/)
assert.match(await trace.textContent(), /JsonConverter/)
if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/connectors.png` })

await page.locator('#topic').fill('orders')
await page.keyboard.press('Enter')
await page.getByText('Not a status of Connect: 4 records.').waitFor()
await page.locator('#topic').fill('<i>gone</i>')
await page.keyboard.press('Enter')
await page.getByText('The topic <i>gone</i> does not exist').waitFor()

assert.deepEqual(errors, [])
await browser.close()
