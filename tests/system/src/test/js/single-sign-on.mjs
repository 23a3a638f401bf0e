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

// The node and the provider are both so slow that the page's polls are refused meanwhile. A second refusal shows that
// the page has stayed after the first.
async function twoRefusedPolls() {
  for (let polls = 0; polls < 2; polls++) {
    await page.waitForResponse(response => response.url().endsWith('/api/summary') && response.status() === 401)
  }
}
let logouts = 0
await page.route('**/api/logout', async route => {
  logouts++
  const response = await route.fetch()
  await twoRefusedPolls()
  await route.fulfill({ response })
})
await page.route(/id_token_hint=/, async route => {
  await twoRefusedPolls()
  await route.continue()
})
await page.getByRole('button', { name: 'Log out' }).dblclick()
await page.getByRole('button', { name: 'Leave' }).click()
assert.equal(logouts, 1)
await tab.getByRole('button', { name: 'Log in with single sign-on' }).waitFor()
const signOn = page.getByRole('button', { name: 'Log in with single sign-on' })
await signOn.waitFor()
// A console that remembers the logout would demand a new login itself.
await page.evaluate(() => localStorage.clear())
await signOn.click()
await page.locator('#username').fill('alice')
await page.keyboard.press('Enter')
await page.getByText('Logged in as alice').waitFor()

// A link from another site comes without the cookie, and still leads to its page.
const elsewhere = `${address.replace('localhost', '127.0.0.1')}/wiki`
const wiki = await context.newPage()
await wiki.route(elsewhere, route => route.fulfill({ contentType: 'text/html', body: `<a href="${address}/topics">Go</a>` }))
await wiki.goto(elsewhere)
await wiki.getByText('Go').click()
await wiki.getByText('Logged in as alice').waitFor()
assert.equal(wiki.url(), `${address}/topics`)
await wiki.close()

// A logout that fails leaves no data on any tab, and says so.
await tab.goto(`${address}/topics`)
await tab.getByText('invoices').first().waitFor()
await page.route('**/api/logout', route => route.fulfill({ status: 404 }))
await page.getByRole('button', { name: 'Log out' }).click()
await page.getByText('Logging out failed, and you may still be logged in').waitFor()
await tab.getByText('Logging out has not finished yet').waitFor()
for (const each of [page, tab]) assert.doesNotMatch(await each.locator('body').innerText(), /invoices|alice/)
await page.route('**/api/summary', route => route.fulfill({ status: 401 }), { times: 2 })
await twoRefusedPolls()
assert.ok(await page.getByText('Logging out failed').isVisible())

// A reload resumes it. The provider does not learn of this logout, and must still ask who comes next.
await page.route('**/api/logout', async route => {
  await context.clearCookies({ name: /moldau/ })
  await route.fulfill({ json: {} })
})
await page.reload({ waitUntil: 'commit' })
await signOn.click()
await page.locator('#username').waitFor()

assert.deepEqual(errors, [])
await browser.close()
