// Logs in through a load balancer, follows a topic across renewals in two tabs, and logs out:
//   node single-sign-on.mjs ADDRESS CHROMIUM
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const [address, executablePath] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext()
context.setDefaultTimeout(60_000)
const errors = []
context.on('weberror', error => errors.push(`${error.error()}`))

const page = await context.newPage()
await page.goto(`${address}/messages?topic=invoices&live=1`)
await page.getByRole('button', { name: 'Log in with single sign-on' }).click()
await page.locator('#username').fill('brief-in-a-browser')
await page.keyboard.press('Enter')
await page.getByText('Logged in as brief-in-a-browser').waitFor()
assert.equal(page.url(), `${address}/messages?topic=invoices&live=1`)
// New records would wait while the mouse is over the list.
await page.mouse.move(0, 0)

// The provider would end the login if both tabs used the same refresh token.
const tab = await context.newPage()
await tab.goto(`${address}/topics`)
await tab.getByText('invoices').first().waitFor()
assert.equal(await tab.getByText('parcels').count(), 0)
const cookie = async () => (await context.cookies(address)).find(each => each.name.includes('session')).value
for (let renewals = 0; renewals < 2; renewals++) {
  const before = await cookie()
  while (await cookie() === before) await tab.waitForTimeout(100)
}

await tab.evaluate(async () => {
  const { post } = await import('./api.js')
  await post('/api/topics/invoices/records', { value: 'after two renewals' })
})
await page.getByText('after two renewals').first().waitFor()

await page.getByRole('button', { name: 'Log out' }).click()
await page.getByRole('button', { name: 'Leave' }).click()
await tab.getByRole('button', { name: 'Log in with single sign-on' }).waitFor()
await page.getByRole('button', { name: 'Log in with single sign-on' }).click()
await page.locator('#username').waitFor()

assert.deepEqual(errors, [])
await browser.close()
